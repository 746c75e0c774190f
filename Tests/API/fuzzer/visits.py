"""Pages of the dashboard's route table, and the links and forms of the page that was opened last."""

import random
from urllib.parse import quote

from html_forms import Form
from sweep.dashboard_routes import PAGES, PARAMETERS, route_of

from fuzzer.extremes import FRACTIONS, INTEGERS, TIMES, Temper
from fuzzer.steps import Visit
from fuzzer.vocabulary import SETS, USERS

EDGES = [*map(str, INTEGERS + FRACTIONS), *TIMES, *(time[:16] for time in TIMES), *(time[:10] for time in TIMES), "", "x" * 256]
HOME = "/p/«project»"
# In any other route, the variable segment is a leaderboard.
SEGMENTS = {"/connections/*": "«endpoint»", "/members/*": "«member»", "/plan/*": "current", "/players/*": "days.csv"}


def make(chance: random.Random, temper: Temper, boards: list[str], offered: list[Form]) -> Visit:
    if offered and chance.random() < 0.6:
        form = chance.choice(offered)
    elif chance.random() < 0.1:
        form = Form("GET", "/b/«project_slug»", {"user": "ann", "rows": "10"})
    else:
        route = chance.choice(PAGES)
        form = Form("GET", HOME + route.replace("*", SEGMENTS.get(route) or quote(chance.choice(boards + SETS[:1]))))
        form.fields |= {name: chance.choice(USERS if name == "user" else EDGES) for name in [*chance.sample(PARAMETERS, 2), "user"]
                        if chance.random() < temper.fullness}
    fields = {name: chance.choice(EDGES) if name != "do" and chance.random() < temper.oddness else value or "1"
              for name, value in form.fields.items()}
    # The node would connect to the address that a form names.
    fields |= {name: "«dead_end»" for name in fields if "url" in name}
    if fields.get("address") == "127.0.0.1":
        fields["address"] = "192.0.2.1"  # Denying its own would end the game.
    route = route_of(form.path, PAGES) if form.path.startswith(HOME) else "public page"
    return Visit(f"{form.method} {route}", form.method, form.path, fields)
