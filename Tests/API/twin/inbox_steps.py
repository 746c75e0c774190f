"""Steps that read an inbox and mark it as read."""

from functools import cached_property

from laureld import Document

from twin.anonymity_steps import without_numbers
from twin.comparison import difference
from twin.entries import row_of
from twin.friend_steps import FriendSteps
from twin.inbox import Inbox, Mark, Ranking
from twin.rewards import LevelPayout, payouts
from twin.session import MismatchError


class InboxSteps(FriendSteps):
    @cached_property
    def inboxes(self) -> dict[str, Inbox]:
        return {}

    def read_inbox(self) -> None:
        """Mostly that of the same few players, so that their marks are recent."""
        viewer = self.some_viewer(user := self.social.choice(self.users + self.users[1::3] * 3))
        if self.social.random() < 0.7:
            self.seen["receipt sent late"] += self.send_receipt(user, viewer)
        self.pause()
        self.with_current_profiles(lambda: self.check_inbox(user, viewer))
        if self.social.random() < 0.7:
            self.send_receipt(user, viewer)

    def send_receipt(self, user: str, viewer: str | None) -> bool:
        if receipt := self.inboxes[self.name].mark_read(user):
            self.check(request := f"POST /v1/players/{user}/inbox/read", dict, {"receipt": receipt}, key=self.key_of(viewer))
            self.log[-1] = f"{request} for {self.name}", None
        return bool(receipt)

    def check_inbox(self, user: str, viewer: str | None) -> None:
        inbox, request = self.inboxes[self.name], self.target(f"GET /v1/players/{user}/inbox", leaderboard=self.name)
        page = self.check(request, lambda: {"next": None}, key=self.key_of(viewer))
        self.log.append((request := f"{request} as {viewer}", None))
        items, marks = without_numbers(page["overtaken"]), {}
        for ranking in inbox.rankings(self.now, self.board.cars - self.board.levels.retired()):
            if user in ranking.entries:
                found = [item for item in items if not difference(item, ranking.fields)]
                items = [item for item in items if item not in found]
                marks[ranking] = self.check_news(f"{request} {ranking.fields}", found, ranking, user, viewer)
        if items:
            raise MismatchError(f"{request} has news of other rankings: {items}")
        self.compare_sets(request, page["rewards"], self.claimable(user), "window", "season", "value", "standings")
        inbox.unsent[user] = page["receipt"], marks

    def check_news(self, request: str, found: list[Document], ranking: Ranking, user: str, viewer: str | None) -> Mark:
        inbox = self.inboxes[self.name]
        following = {other for other in self.friends.listed("following", user) if not self.conceals(other, viewer)}
        verdicts, record, mark = inbox.read(ranking, user, following, self.now)
        self.seen.update({"passed by a friend": True in verdicts.values(), "record lost": bool(record),
                          "friend ahead is no news": False in verdicts.values()})
        is_lost = any(item["record"] for item in found) if record is None else record
        rivals, own, expected = [item["rival"]["user"] for item in found], row_of(user, inbox.rows(ranking, user)), []
        for place, row in enumerate(inbox.rows(ranking)):
            rival, is_record = row["user"], is_lost and place == 0
            if is_record or (rival in rivals if (verdict := verdicts.get(rival, False)) is None else verdict):
                expected.append({"user": rival, "record": is_record, "rival": row | self.profile(rival, viewer), "me": own})
        expected = [item | {"user": item["rival"]["user"]} for item in expected]
        self.compare(request, {"overtaken": [item | {"user": rival} for item, rival in zip(found, rivals)]}, {"overtaken": expected})
        for item in [item for item in found if item["attachment_path"]][:1]:
            self.check_view(f"GET {item['attachment_path']}", ranking.entries[item["rival"]["user"]].metadata, viewer)
            self.seen["ghost from the inbox"] += 1
        return mark

    def claimable(self, user: str) -> list[Document]:
        board, rewards = self.board, []
        for season in board.seasons():
            is_suspect = season.has_waited and any(each.user == user for each in board.moderation.undecided(season.review_count))
            if user not in season.table.entries or not board.has_result(season) or season.hold or is_suspect:
                continue
            for payout in payouts(board, season, self.now):
                if user not in payout.claims and (prize := payout.prize(user)):
                    scope = {"value": payout.car, "standings": not payout.car or None} if isinstance(payout, LevelPayout) else {}
                    rewards.append(season.query | scope | {name: prize[name] for name in ("reward", "rank", "prize")})
        self.seen["reward in the inbox"] += bool(rewards)
        return rewards

    def forget(self, *, by_player: bool = False) -> Document:
        for inbox in self.inboxes.values():
            inbox.erase(self.user)
        return super().forget(by_player=by_player)
