"""The rules of docs/reference/names.md."""

from restartable import NodeTest


class NameRules(NodeTest):
    def configure(self, *words: str, unique: bool = False) -> None:
        self.node.administer("PATCH", "/projects/play/settings", {"names": {"unique": unique, "blocked_words": words}})

    def rename(self, name: str, user: str = "ann") -> str:
        response = self.node.ask("PUT", f"/v1/players/{user}", {"name": name})
        return str(response.get("code") or response["name"])

    def test_names_are_normalized(self) -> None:
        self.configure()
        unchanged = ["Σ", "ß", "∞", "김민준", "ジョン・スミス", "col·lega", "\u06cc\u200c\u0631", "क्\u200dष", "น้อง",
                     "x" * 32, "😀" * 32, "🇳🇴"]
        changed = {"  Foo \u00a0\u1680Bar ": "Foo Bar", "Richard \u2163": "Richard IV", "\uff2dia": "Mia", "Zoe\u0308": "Zo\u00eb",
                   "\u2764\ufe0f": "\u2764", "\u03d4": "\u03ab"}
        for name in [*unchanged, *changed]:
            self.assertEqual(self.rename(name), changed.get(name, name))

    def test_invisible_and_oversized_names_are_rejected(self) -> None:
        hidden = "\0\t\u00ad\u00b7\u034f\u0378\u0640\u1100\u200b\u200c\u200d\u2028\u202e\u2800\u30fb\u3164\ue000\uffff"
        for name in ["", " ", "\ufe0f", "\u0301", "x" * 33, "🇳🇴" * 17, "\ufdfa" * 2, "x" + "\u0301" * 5, "\u0661\u06f1",
                     *(f"a{character}b" for character in hidden)]:
            self.assertEqual(self.rename(name), "invalid_name", ascii(name))

    def test_lookalikes_are_taken(self) -> None:
        self.configure(unique=True)
        for name, same, different in [
            ("Mona", ["MONA", "M0na", "rnona", "M\u043ena", "\u041cona", "\u039c\u03bfna"], ["Móna", "Mo na", "Mona_"]),
            ("Bill", ["BILL", "BiII", "Bi11", "\u0412\u0456ll"], ["Bil"]), ("Straße", ["STRASSE"], ["Strase"]),
            ("Юлия", ["ЮЛИЯ"], ["Юля"]),
        ]:
            self.assertEqual(self.rename(name, "first"), name)
            self.assertEqual([self.rename(other) for other in same + different], ["name_taken"] * len(same) + different)

    def test_blocked_words_spare_longer_words(self) -> None:
        for word, blocked, allowed in [
            ("rat", ["RAT", "big_rat", "BigRat", "rat99", "r4t", "r.a.t", "rát", "r\u0430t", "rAt", "rat😀"],
             ["Pirate", "rats", "bigrat", "Ra Tan"]),
            ("rat*", ["rats"], ["Pirate"]), ("*rat*", ["Pirate"], ["Tara Tan"]), ("corn", ["C0RN"], ["Com"]), ("sea", ["$ea"], ["534"]),
            ("game master", ["Game-Master", "GameMaster"], ["Master"]), ("año", ["AÑO"], ["ano"]), ("*管理*", ["我是管理员"], ["理"]),
            ("админ", ["АДМИН"], ["админка"]), ("💩", ["Big💩"], ["Big"]),
        ]:
            self.configure(word)
            self.assertEqual([self.rename(name) for name in blocked + allowed], ["name_blocked"] * len(blocked) + allowed)
        for words in (["*"], ["a*b"], [" "], ["\u200b"], [f"word{number}" for number in range(2001)]):
            self.assertRaisesRegex(AssertionError, "blocked_words", self.configure, *words)
