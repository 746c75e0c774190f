"""A real SMTP server (aiosmtpd) that requires TLS and a password, and keeps the messages that it accepts."""

import asyncio
import email
import email.policy
import logging
import re
import ssl
import tempfile
import threading
from typing import Any, NamedTuple

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session
from processes import run
from waiting import PATIENCE

logging.getLogger("mail.log").disabled = True
USER, PASSWORD = "laurel@example.com", "p@ss:w/rd %41"


class Received(NamedTuple):
    recipients: list[str]
    subject: str
    text: str
    headers: Any

    @property
    def link(self) -> str:
        """The first link on a line of its own."""
        return str(re.findall(r"^\s*(https?://\S+)$", self.text, re.M)[0])


class MailServer:
    def __init__(self, tls: str = "starttls", certified: str = "IP:127.0.0.1") -> None:
        """`tls` is starttls, implicit or none."""
        self.messages: list[Received] = []
        self.refusals: dict[str, str] = {}  # The reply to a recipient.
        self.arrival = threading.Condition()
        self.folder = tempfile.TemporaryDirectory(prefix="laurel-mail-")
        self.certificate, key = f"{self.folder.name}/certificate.pem", f"{self.folder.name}/key.pem"
        run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=mail",
            "-addext", f"subjectAltName={certified}", "-keyout", key, "-out", self.certificate)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, key)
        upgrades = tls == "starttls"
        self.loop = asyncio.new_event_loop()
        self.server = self.loop.run_until_complete(self.loop.create_server(
            lambda: SMTP(self, hostname="localhost", loop=self.loop, tls_context=context if upgrades else None, require_starttls=upgrades,
                         authenticator=self.authenticate, auth_required=upgrades, auth_require_tls=upgrades),
            "127.0.0.1", 0, ssl=context if tls == "implicit" else None))
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()
        self.settings = {
            "smtp": f"{'smtps' if tls == 'implicit' else 'smtp'}://127.0.0.1:{self.server.sockets[0].getsockname()[1]}",
            "smtp-user": USER, "smtp-password": PASSWORD, "mail-from": f"Laurel <{USER}>", "outbound-authority": self.certificate}
        self.assignments = [f"{name}={value}" for name, value in self.settings.items()]
        self.flags = [f"--set={each}" for each in self.assignments]

    def take(self, recipient: str, subject: str = "") -> Received:
        """Waits for the oldest message with these words in its subject, and removes it."""
        def find() -> Received | None:
            return next((each for each in self.messages if recipient in each.recipients and subject.lower() in each.subject.lower()), None)

        with self.arrival:
            found = self.arrival.wait_for(find, PATIENCE)
            assert found, f"no mail to {recipient} about {subject!r}: {[each[:2] for each in self.messages]}"
            self.messages.remove(found)
            return found

    def close(self) -> None:
        asyncio.run_coroutine_threadsafe(self.disconnect(), self.loop).result(PATIENCE)
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()
        self.folder.cleanup()

    def __enter__(self) -> "MailServer":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    async def disconnect(self) -> None:
        self.server.close()
        sessions = asyncio.all_tasks() - {asyncio.current_task()}
        for session in sessions:
            session.cancel()
        await asyncio.gather(*sessions, return_exceptions=True)

    def authenticate(self, _server: SMTP, _session: Session, _envelope: Envelope, _mechanism: str, sent: LoginPassword) -> AuthResult:
        return AuthResult(success=sent == (USER.encode(), PASSWORD.encode()), handled=False)

    async def handle_RCPT(self, _server: SMTP, _session: Session, envelope: Envelope, address: str, _options: list[str]) -> str:  # noqa: N802
        if refusal := self.refusals.get(address):
            return refusal
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server: SMTP, _session: Session, envelope: Envelope) -> str:  # noqa: N802
        message: Any = email.message_from_bytes(envelope.original_content or b"", policy=email.policy.strict)
        with self.arrival:
            self.messages.append(Received(envelope.rcpt_tos, message["Subject"], message.get_content().replace("\r\n", "\n"), message))
            self.arrival.notify_all()
        return "250 OK"
