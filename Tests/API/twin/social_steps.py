"""Mixes the steps of profiles, friends, circles and inboxes into a history."""

from collections.abc import Callable

from twin.circle_steps import CircleSteps
from twin.friend_steps import LISTS
from twin.inbox import Inbox
from twin.inbox_steps import InboxSteps


class SocialSteps(CircleSteps, InboxSteps):
    interrupted_code: tuple[str, str] | None = None
    """A friend code that was sent just before a kill, and its player."""

    def begin_friends(self) -> None:
        if "friends" in self.without or self.social.random() > 0.7:
            return
        self.features.add("friends")
        for name, board in self.boards.items():
            inbox = self.inboxes[name] = Inbox(board, lambda: self.step == "replay")
            board.before_score, board.after_score = inbox.before_score, inbox.after_score
        for user in self.users[1:]:
            self.set_following(user)

    def use_friends(self) -> None:
        if "friends" not in self.features or self.social.random() > 0.4:
            return
        weights: dict[Callable[[], None], float] = {
            self.set_details: 6, self.read_profiles: 3, self.follow: 6, self.set_following: 4, self.block_follower: 2,
            self.remove_from_list: 5, self.read_list: 3, self.share_friend_code: 3, self.add_friend: 4, self.rank_friends: 8,
            self.create_circle: 1.5, self.join_circle: 8, self.leave_circle: 2, self.manage_circle: 2.5, self.rank_circle: 4,
            self.read_inbox: 30}
        step = self.social.choices(list(weights), list(weights.values()))[0]
        self.step = step.__name__
        if self.social.random() < 0.3:
            self.client.aliases = {user: login for login, user in self.accounts.players.items() if user != login}
        step()
        self.client.aliases = {}

    def add_friend_without_waiting(self) -> None:
        """Not in a cluster, where another node could still apply it after later steps. The present player may be being erased."""
        codes = [code.text for owner, code in self.friends.codes.items() if owner != self.user]
        if codes and self.server.size == 1 and (user := self.social.choice(self.users)) != self.user:
            self.interrupted_code = codes[-1], user
            self.second_client.send(f"POST /v1/players/{user}/friends", {"friend_code": codes[-1]})

    def recover_friends(self) -> None:
        if "friends" not in self.features:
            return
        if self.interrupted_code:
            self.enter_friend_code(*self.interrupted_code, None)
            self.interrupted_code = None
        for user in self.contacts():
            self.check_list(self.social.choice(LISTS), user, None)
        for circle in self.friends.circles:
            self.check_circle(circle, None)
