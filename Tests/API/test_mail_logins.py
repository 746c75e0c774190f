"""The node signs in to a mail server with its password, whichever other mechanisms the server offers."""

import hmac

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, Session
from fixtures.mail import GUEST, MailTest
from fixtures.mailboxes import PASSWORD, USER, MailServer


class SelectiveServer(MailServer):
    mechanisms = ""

    async def handle_EHLO(self, _server: SMTP, session: Session, _envelope: Envelope, name: str, lines: list[str]) -> list[str]:  # noqa: N802
        session.host_name = name  # type: ignore[assignment]
        return [f"250-AUTH {self.mechanisms}" if line.startswith("250-AUTH") else line for line in lines]

    async def auth_CRAM__MD5(self, server: SMTP, _arguments: list[str]) -> AuthResult:  # noqa: N802
        expected = f"{USER} {hmac.digest(PASSWORD.encode(), b'challenge', 'md5').hex()}"
        return AuthResult(success=await server.challenge_auth("challenge") == expected.encode(), handled=False)


class Mechanisms(MailTest):
    def test_gssapi_is_never_chosen(self) -> None:
        box = SelectiveServer()
        self.enterContext(box)
        # If the node does choose Kerberos, this keeps it off the network.
        kerberos = self.folder / "krb5.conf"
        kerberos.write_text("[libdefaults]\n" + "".join(
            f"{name} = false\n" for name in ("dns_lookup_kdc", "dns_lookup_realm", "dns_canonicalize_hostname", "rdns")))
        self.start(*box.assignments, KRB5_CONFIG=str(kerberos))
        for mechanisms in ("GSSAPI NTLM LOGIN", "GSSAPI PLAIN", "GSSAPI CRAM-MD5"):
            box.mechanisms = mechanisms
            self.invite()
            box.take(GUEST)
