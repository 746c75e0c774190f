"""The links and forms of a page, as a browser would follow and submit them."""

import re
from dataclasses import dataclass, field, replace
from html.parser import HTMLParser
from urllib.parse import parse_qsl, urlencode, urljoin, urlsplit

from described.requests import Request

# Parsing is slow, so the parser gets only the tags that `Page` handles, and the elements in which they would be mere text.
RELEVANT = re.compile(r'<(?:(?:a|/?form|button|select|option|input|textarea|/?script|/?style)\b(?:"[^"]*"|[^">])*|!--.*?--)>', re.DOTALL)


@dataclass
class Form:
    """A link is a form with the method GET."""

    method: str
    path: str
    fields: dict[str, str] = field(default_factory=dict)

    def having(self, fields: dict[str, str]) -> "Form":
        return replace(self, fields=self.fields | fields)

    def request(self) -> Request:
        data = urlencode(self.fields)
        if self.method == "GET":
            return Request("GET", f"{self.path}?{data}".rstrip("?"), {}, None)
        return Request("POST", self.path, {"Content-Type": "application/x-www-form-urlencoded"}, data.encode())


def link(address: str) -> Form:
    parts = urlsplit(address)
    return Form("GET", parts.path, dict(parse_qsl(parts.query)))


class Page(HTMLParser):
    def __init__(self, path: str, text: str) -> None:
        super().__init__()
        self.path, self.form_id, self.select = path, "", ""
        self.links: list[Form] = []
        self.forms: dict[str, Form] = {}
        self.buttons: list[tuple[str, dict[str, str]]] = []
        self.feed("".join(RELEVANT.findall(text)))

    def targets(self) -> list[Form]:
        """Its links on the same server, and a form for each button."""
        return self.links + [self.forms[name].having(fields) for name, fields in self.buttons if name in self.forms]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        name, value, form = values.get("name", ""), values.get("value", ""), self.forms.get(self.form_id)
        address = urljoin(self.path, values.get("href", values.get("action", ""))) if tag in ("a", "form") else ""
        match tag:
            case "a" if address.startswith("/"):
                self.links.append(link(address))
            case "form":
                self.form_id = values.get("id", str(len(self.forms)))
                self.forms[self.form_id] = Form(values.get("method", "get").upper(), urlsplit(address).path)
            case "button":
                self.buttons.append((values.get("form", self.form_id), {name: value} if name else {}))
            case "select":
                self.select = name
            case "option" if form and (self.select not in form.fields or "selected" in values):
                form.fields[self.select] = value
            case "input" | "textarea" if form and name and (name not in form.fields or "checked" in values):
                form.fields[name] = value

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self.form_id = ""
