"""The links and forms of a page, as a browser would follow and submit them."""

import re
from dataclasses import dataclass, field
from functools import lru_cache
from html.parser import HTMLParser
from urllib.parse import parse_qsl, urlencode, urljoin, urlsplit

from http_messages import Request

# Parsing is slow, so the parser gets only the tags that `Page` handles, and the elements in which they would be mere text.
RELEVANT = re.compile(r'<(?:(?:a|/?form|button|select|option|input|textarea|/?script|/?style)\b(?:"[^"]*"|[^">])*|!--.*?--)>', re.DOTALL)


@dataclass
class Form:
    """A link is a form with the method GET."""

    method: str
    path: str
    fields: dict[str, str] = field(default_factory=dict)

    def having(self, fields: dict[str, str]) -> "Form":
        return Form(self.method, self.path, self.fields | fields)

    def request(self) -> Request:
        data = urlencode(self.fields)
        if self.method == "GET":
            return Request("GET", f"{self.path}?{data}".rstrip("?"), {}, None)
        return Request("POST", self.path, {"Content-Type": "application/x-www-form-urlencoded"}, data.encode())


def link(address: str) -> Form:
    parts = urlsplit(address)
    return Form("GET", parts.path, dict(parse_qsl(parts.query)))


class Tag(HTMLParser):
    """The name is empty unless the text is a start tag."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.name = ""
        self.attributes: list[tuple[str, str | None]] = []
        self.feed(text)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.name, self.attributes = tag, attrs


# Most tags and addresses come again on the next page, or for the next role.
parsed_tag = lru_cache(4096)(Tag)


@lru_cache(4096)
def local_link(base: str, reference: str) -> Form | None:
    address = urljoin(base, reference)
    return link(address) if address.startswith("/") else None


class Page(HTMLParser):
    def __init__(self, path: str, text: str) -> None:
        super().__init__()
        self.path, self.form_id, self.select = path, "", ""
        self.links: list[Form] = []
        self.forms: dict[str, Form] = {}
        self.buttons: list[tuple[str, dict[str, str]]] = []
        for source in RELEVANT.findall(text):
            tag = parsed_tag(source)
            if self.cdata_elem or tag.cdata_elem or not tag.name:
                self.feed(source)
            else:
                self.handle_starttag(tag.name, list(tag.attributes))

    def targets(self) -> list[Form]:
        """Its links on the same server, and a form for each button."""
        return self.links + [self.forms[name].having(fields) for name, fields in self.buttons if name in self.forms]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        values = {name: value or "" for name, value in attrs}
        name, value, form = values.get("name", ""), values.get("value", ""), self.forms.get(self.form_id)
        reference = values.get("href", values.get("action", ""))
        match tag:
            case "a" if target := local_link(self.path, reference):
                self.links.append(target.having({}))  # A copy, which the caller may change.
            case "form":
                self.form_id = values.get("id", str(len(self.forms)))
                self.forms[self.form_id] = Form(values.get("method", "get").upper(), urlsplit(urljoin(self.path, reference)).path)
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
