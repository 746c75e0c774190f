"""The rules of docs/reference/names.md."""

from urllib.parse import quote

from restartable import NodeTest


def flag(region: str) -> str:
    return "🏴" + "".join(chr(0xE0000 + ord(letter)) for letter in region + "\x7f")


class NameRules(NodeTest):
    def configure(self, *words: str, unique: bool = False) -> None:
        self.node.administer("PATCH", "/projects/play/settings", {"names": {"unique": unique, "blocked_words": words}})

    def rename(self, name: str, user: str = "ann") -> str:
        response = self.node.ask("PUT", f"/v1/players/{user}", {"name": name})
        return str(response.get("code") or response["name"])

    def test_names_are_normalized(self) -> None:
        self.configure()
        unchanged = ["Σ", "ß", "∞", "김민준", "ジョン・スミス", "col·lega", "\u06cc\u200c\u0631", "क्\u200dष", "น้อง",
                     "x" * 32, "😀" * 32, "🇳🇴", "威廉·史密斯", "민수ㅋㅋ", "محـــمد", "D\u00b4Angelo", "Ace™", "Richard \u2163",
                     "\uff2dia", "\u2764\ufe0f", "Sam🏳\ufe0f\u200d🌈", "👩🏽\u200d💻", "1\ufe0f\u20e3", flag("gbsct"), "\U0001faff",
                     "葛\U000e0100城", "র\u200d্যাব", "คำ"]
        changed = {"  Foo \u00a0\u1680Bar ": "Foo Bar", "\u200eAapo": "Aapo", "a\ufe0f": "a", "Zoe\u0308": "Zo\u00eb",
                   "\u2764\ufe0f" * 32: "\u2764" * 32}
        for name in [*unchanged, *changed]:
            self.assertEqual(self.rename(name), changed.get(name, name))

    def test_invisible_and_oversized_names_are_rejected(self) -> None:
        hidden = "\0\t\u00ad\u034f\u0378\u115f\ufe00\U000e0067\u200b\u200c\u200d\u2028\u202e\u2800\u3164\ue000\uffff"
        for name in ["", " ", "\ufe0f", "\u0301", "x" * 33, "🇳🇴" * 17, "\u0640", "x" + "\u0301" * 5, "\u0661\u06f1",
                     "\ufdfa" * 8, flag("secret"), flag("gbsct") + "\U000e0067", "😀\u200d", "\u06cc\u200c\u200c\u0631",
                     *(f"a{character}b" for character in hidden)]:
            self.assertEqual(self.rename(name), "invalid_name", ascii(name))

    def test_lookalikes_are_taken(self) -> None:
        self.configure(unique=True)
        for name, same, different in [
            ("Mona", ["MONA", "M0na", "rnona", "M\u043ena", "\u041cona", "\u039c\u03bfna"], ["Móna", "Mo na", "Mona_"]),
            ("Bill", ["BILL", "BiII", "Bi11", "Bi\u04cf\u04cf", "\u0412\u0456ll"], ["Bil"]), ("Straße", ["STRASSE"], ["Strase"]),
            ("Юлия", ["ЮЛИЯ"], ["Юля"]), ("Ian", ["IAN", "ian", "lan", "1an"], ["Lan"]), ("Leila", ["LEILA"], ["Lelia"]),
            ("Ace™", ["AceTM"], ["Ace"]), ("محـــمد", ["محمد"], []), ("Mia\u2764", ["\uff2dia\u2764\ufe0f"], []),
            (flag("gbsct"), [flag("gbsct")], [flag("gbeng")]),
        ]:
            self.assertEqual(self.rename(name, "first"), name)
            self.assertEqual([self.rename(other) for other in same + different], ["name_taken"] * len(same) + different)

    def test_plain_letters_find_their_variants(self) -> None:
        expected = {"luk": ["Luke", "Łukasz"], "sor": ["Søren"], "duc": ["Đức"], "isik": ["I\u015f\u0131k"], "thordur": ["Þórður"],
                    "o'n": ["O\u2019Neil"], "محم": ["محـــمود"], "kim": ["\uff2bim"], "łu": ["Łukasz"]}
        self.configure()
        for number, name in enumerate(sorted({name for names in expected.values() for name in names})):
            self.assertEqual(self.rename(name, f"{number}"), name)
        for prefix, names in expected.items():
            found = self.node.ask("GET", f"/v1/players?prefix={quote(prefix)}")["players"]
            self.assertEqual([player["name"] for player in found], names)

    def test_other_names_take_emoji_and_joiners_too(self) -> None:
        for name in ["👨\u200d💻", "\u06cc\u200c\u0631", flag("gbwls")]:
            self.assertEqual(self.node.administer("PATCH", "/projects/play", {"name": name})["name"], name)
        for name in ["\u200d", "a\u202eb"]:
            self.assertRaisesRegex(AssertionError, "visible", self.node.administer, "PATCH", "/projects/play", {"name": name})

    def test_blocked_words_spare_longer_words(self) -> None:
        for word, blocked, allowed in [
            ("rat", ["RAT", "big_rat", "BigRat", "rat99", "r4t", "r.a.t", "rát", "r\u0430t", "rAt", "rat😀", "RATboy", "RATBoy", "rat1",
                     "rat4life", "\uff52at", "r\u0640at"],
             ["Pirate", "rats", "bigrat", "Ra Tan", "Rat1o", "RATS"]), ("hell", ["H3ll"], ["Hell0 World"]),
            ("rat*", ["rats"], ["Pirate"]), ("*rat*", ["Pirate"], ["Tara Tan"]), ("corn", ["C0RN"], ["Com"]), ("sea", ["$ea"], ["534"]),
            ("game master", ["Game-Master", "GameMaster"], ["Master"]), ("año", ["AÑO"], ["ano"]), ("*管理*", ["我是管理员"], ["理"]),
            ("админ", ["АДМИН"], ["админка"]), ("💩", ["Big💩", "💩\u200d🔥"], ["Big"]),
            ("👎", ["👎🏽"], ["👍🏽"]), ("*\u0640*", [], ["Ann"]),
        ]:
            self.configure(word)
            self.assertEqual([self.rename(name) for name in blocked + allowed], ["name_blocked"] * len(blocked) + allowed)
        for words in (["*"], ["a*b"], [" "], ["\u200b"], [f"word{number}" for number in range(2001)]):
            self.assertRaisesRegex(AssertionError, "blocked_words", self.configure, *words)
