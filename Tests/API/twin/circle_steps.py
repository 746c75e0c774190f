"""Steps of circles."""

from laureld import Document

from twin.friend_steps import FriendSteps
from twin.friends import Circle
from twin.session import outcome

NAMES = ["Class 7b", "Office"]
# Fewer than a player may be in.
CIRCLES_MAX = 4


class CircleSteps(FriendSteps):
    def some_circle(self) -> Circle:
        """Sometimes a deleted one."""
        if not any(circle.members for circle in self.friends.circles):
            self.create_circle()
        return self.social.choices(self.friends.circles, [8 if circle.members else 1 for circle in self.friends.circles])[0]

    def some_member(self, circle: Circle) -> str:
        """Sometimes a stranger."""
        return self.social.choice([*circle.members, self.accounts.player(circle.owner), self.social.choice(self.contacts())])

    def summary(self, circle: Circle, viewer: str | None) -> Document:
        members = self.friends.visible(circle.members, viewer)
        return {"id": circle.id, "name": circle.name, "member_count": len(members),
                "owner": self.profile(circle.owner, viewer) if circle.owner in members else None,
                "invitation_code": circle.codes[-1] if viewer in (None, circle.owner) else None}

    def check_circle(self, circle: Circle, viewer: str | None) -> None:
        members = [self.profile(member, viewer) for member in self.friends.visible(circle.members, viewer)]
        expected = outcome(lambda: circle.require_member(viewer)) or self.summary(circle, viewer) | {"members": members}
        self.check_view(f"GET /v1/circles/{circle.id}", expected, viewer)

    def create_circle(self) -> None:
        if sum(bool(circle.members) for circle in self.friends.circles) >= CIRCLES_MAX:
            return
        (user, viewer), name = self.somebody(), self.social.choice(NAMES)
        same = [circle.id for circle in self.friends.circles_of(user) if (circle.owner, circle.name) == (user, name)]
        self.pause()
        body = {"name": name} | ({} if viewer else {"owner": user})
        found = self.check("POST /v1/circles", lambda: {"name": name}, body, key=self.key_of(viewer))
        if not same:
            self.friends.circles.append(Circle(found["id"], name, user, [user], [found["invitation_code"]]))
        circles = [self.summary(circle, viewer) for circle in self.friends.circles_of(user)]
        self.check_view(f"GET /v1/players/{user}/circles", {"circles": circles}, viewer)

    def join_circle(self) -> None:
        circle, (user, viewer) = self.some_circle(), self.somebody()
        if self.social.random() < 0.6 and self.may_enter_code(user):
            code = self.social.choice(circle.codes + circle.codes[-1:])
            self.check(f"POST /v1/players/{user}/circles", lambda: self.friends.join(circle, code, user), {"invitation_code": code},
                       key=self.key_of(viewer))
        elif "code" not in self.check(f"PUT /v1/circles/{circle.id}/members/{user}", lambda: circle.require_member(None)):
            circle.add(user)
        self.check_circle(circle, viewer)

    def leave_circle(self) -> None:
        """Or is removed."""
        circle = self.some_circle()
        user, viewer = self.some_member(circle), self.some_viewer(self.some_member(circle))
        require = circle.require_member if user == viewer else circle.require_owner
        if "code" not in self.check(f"DELETE /v1/circles/{circle.id}/members/{user}", lambda: require(viewer), key=self.key_of(viewer)):
            self.friends.leave(circle, user)
        self.check_circle(circle, viewer)

    def manage_circle(self) -> None:
        circle, name = self.some_circle(), self.social.choice(NAMES)
        method, viewer = self.social.choice(["PUT", "PUT", "POST", "POST", "DELETE"]), self.some_viewer(self.some_member(circle))
        found = self.check(f"{method} /v1/circles/{circle.id}" + "/code" * (method == "POST"), lambda: circle.require_owner(viewer),
                           {"name": name} if method == "PUT" else None, key=self.key_of(viewer))
        match "code" in found or method:
            case "PUT":
                circle.name = name
            case "POST":
                circle.codes.append(found["invitation_code"])
            case "DELETE":
                circle.members = []
        self.check_circle(circle, viewer)

    def rank_circle(self) -> None:
        circle = self.some_circle()
        viewer = self.some_viewer(user := self.some_member(circle))
        if user in circle.members:
            self.check_ranking_among(circle.members, user, viewer, circle=circle.id)
        else:
            self.check_view(f"GET /friends/{user}", {"code": "unknown_circle"}, viewer, circle=circle.id)
