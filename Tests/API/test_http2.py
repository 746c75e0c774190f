"""HTTP/2 and TLS: real clients, then limits, timeouts and shutdown frame by frame."""

import json
import random
import re
import select
import socket
import ssl
from collections.abc import Callable
from pathlib import Path

from fixtures import secure as h2
from fixtures.secure import DATA, END_STREAM, GOAWAY, HEADERS, PING, RESET, Frame, SecureTest
from laureld import Document
from pages import launch
from playwright.sync_api import sync_playwright
from processes import run
from waiting import PATIENCE

UPDATE, TOP = "/v1/scores/update", "/v1/leaderboards/race/top"
SCORE = b'{"leaderboard":"race","user":"ann","score":1}'
PINGING = Frame(PING, 0, 0, bytes(8))


def cancel(stream: int) -> Frame:
    return Frame(RESET, 0, stream, h2.CANCEL.to_bytes(4))


class Clients(SecureTest):
    def upload(self, count: int, *options: str) -> list[Document]:
        lines = self.folder / "lines"
        lines.write_text("".join(f'{{"leaderboard":"race","user":"player-{n}","score":{n}}}\n' for n in range(count)))
        text = self.curl("/v1/scores/bulk", "--http2", "-H", "Content-Type: application/x-ndjson", "--data-binary", f"@{lines}", *options)
        return [json.loads(line) for line in text.splitlines()]

    def request(self, chance: random.Random, number: int) -> Document:
        """One that changes nothing."""
        user = f"player-{chance.randrange(400)}"
        optional = {"accept-encoding": "gzip", "origin": "https://game.example", "x-api-key": "wrong", "user-agent": "café",
                    "x-padding": "x" * chance.randrange(6000), "content-type": "text/plain"}
        headers = {"x-api-key": self.key, "x-request-id": f"r{number}", "content-type": "application/json"}
        headers |= {name: value for name, value in optional.items() if chance.random() < 0.15}
        if chance.random() < 0.3:
            body = chance.choice(["{", json.dumps({"leaderboard": "none", "user": user, "score": 1})]) + " " * chance.choice([0, 0, 70_000])
            return {"method": "POST", "path": UPDATE, "headers": headers, "body": body, "pause": chance.choice([0, 5, 80])}
        paths = [f"{TOP}?limit={chance.randrange(300)}", f"/v1/leaderboards/race/rank/{user}", f"/v1/leaderboards/race/around/{user}",
                 "/v1/leaderboards/race", "/v1/none", "/healthz", "/docs/"]
        return {"method": chance.choice(["GET"] * 6 + ["HEAD", "OPTIONS", "TRACE"]), "path": chance.choice(paths), "headers": headers}

    def test_node_gets_the_same_responses_over_both_protocols(self) -> None:
        self.serve()
        self.upload(300)
        chance = random.Random(1)
        requests = [self.request(chance, number) for number in range(200)]
        client = Path(__file__).with_name("http2_client.mjs")
        pairs = json.loads(run("node", client, self.url, self.certificate, input=json.dumps(requests)))
        for request, (new, old) in zip(requests, pairs, strict=True):
            self.assertEqual(new, old, f"{request['method']} {request['path']}")
        self.assertLessEqual({200, 400, 401, 404, 405, 415}, {new["status"] for new, _ in pairs})

    def test_uploads_and_long_responses_pass_through_small_windows(self) -> None:
        self.serve()
        self.assertEqual(self.upload(20_000, "-H", "Expect: 100-continue", "--expect100-timeout", "3600")[0]["accepted"], 20_000)
        *progress, summary = self.upload(5000, "-H", "Accept: application/x-ndjson")
        self.assertTrue(progress)
        self.assertEqual(summary["accepted"] + summary["unchanged"], 5000)
        for path in (f"{TOP}?limit=1000", "/docs/"):
            text = run("nghttp", "--window-bits=8", "--padding=20", "-H", f"x-api-key: {self.key}", self.url + path)
            # Usage records advance the log's position between the two reads.
            found, expected = (re.sub(r'("position":)"\d+"', r"\1", each) for each in (text, self.curl(path, "--http1.1")))
            self.assertEqual(found, expected)

    def test_responses_wait_for_a_full_socket(self) -> None:
        self.serve()
        self.upload(1000)
        client = self.client(window=1 << 30)
        bodies = dict.fromkeys(range(1, 201, 2), b"")
        client.send(Frame(h2.WINDOW_UPDATE, 0, 0, (1 << 30).to_bytes(4)), *(client.head(n, f"GET {TOP}?limit=1000") for n in bodies))
        # Waits behind those pages, which have several megabytes.
        self.totals()
        while bodies:
            frame = client.until(DATA)
            bodies[frame.stream] += frame.payload
            if frame.flags & END_STREAM:
                self.assertEqual(len(json.loads(bodies.pop(frame.stream))["entries"]), 1000)
        client.send(client.head(201, f"GET {TOP}"))
        self.assertIn("entries", json.loads(client.body()))

    def test_each_of_many_concurrent_scores_counts_once(self) -> None:
        self.serve()
        (self.folder / "score").write_bytes(SCORE)
        output = run("h2load", "-n6000", "-c20", "-m100", "-d", self.folder / "score", "-H", f"x-api-key: {self.key}",
                     "-H", "content-type: application/json", self.url + UPDATE)
        self.assertIn("6000 2xx", output)
        self.assertEqual(self.totals(), {"ann": 6000})

    def test_chromium_submits_scores_while_it_watches(self) -> None:
        self.serve()
        page = launch(self.enterContext(sync_playwright())).new_page(ignore_https_errors=True)
        page.goto(self.url + "/healthz")
        protocol = page.evaluate("""async ([key, body, seconds]) => {
            const headers = { 'X-Api-Key': key, 'Content-Type': 'application/json' }
            const options = { headers, signal: AbortSignal.timeout(1000 * seconds) }
            const events = (await fetch('/v1/leaderboards/race/live', options)).body.pipeThrough(new TextDecoderStream())
            await Promise.all(Array.from({ length: 120 }, () => fetch('/v1/scores/update', { method: 'POST', body, ...options })))
            let text = ''
            for await (const piece of events) {
                if ((text += piece).includes('"score":120')) return performance.getEntriesByType('navigation')[0].nextHopProtocol
            }
        }""", [self.key, SCORE.decode(), PATIENCE])
        self.assertEqual(protocol, "h2")

    def test_a_live_board_ends_completely_when_the_node_stops(self) -> None:
        self.serve("shutdown-seconds=10")
        client = self.client()
        client.send(client.head(1, "GET /v1/leaderboards/race/live"))
        client.until(DATA)
        self.node.process.terminate()
        client.send(client.until(PING)._replace(flags=h2.ACK))
        client.body()
        client.connection.close()
        self.assertEqual(self.node.process.wait(PATIENCE), 0)

    def test_sessions_are_resumed(self) -> None:
        self.serve()
        for version in (ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3):
            context, session = self.context("http/1.1"), None
            context.maximum_version = version
            for is_resumed in (False, True, True):
                connection = self.open(context, session)
                connection.sendall(f"GET {TOP} HTTP/1.1\r\nHost: x\r\nX-Api-Key: {self.key}\r\n\r\n".encode())
                self.assertEqual((connection.recv(12), connection.session_reused), (b"HTTP/1.1 200", is_resumed))
                session = connection.session


class Limits(SecureTest):
    def test_an_invalid_or_abandoned_request_changes_nothing(self) -> None:
        self.serve()
        client = self.client()
        for stream, fields in ((1, {"content_length": "99"}), (3, {"content_length": "9"}), (5, {"x": "a\r\nb"}), (7, {"upgrade": "x"})):
            client.send(client.head(stream, f"POST {UPDATE}", **fields), Frame(DATA, END_STREAM, stream, SCORE))
            self.assertEqual(client.until(RESET, HEADERS), Frame(RESET, 0, stream, h2.PROTOCOL_ERROR.to_bytes(4)))
        client.send(client.head(9, f"POST {UPDATE}", expect="100-continue"), Frame(DATA, 0, 9, SCORE))
        client.until(HEADERS)
        client.send(Frame(RESET, 0, 9, h2.CANCEL.to_bytes(4)))
        trailers = Frame(HEADERS, h2.END_HEADERS | END_STREAM, 11, b"\0" + h2.literal("x-api-key") + h2.literal("ignored"))
        client.send(client.head(11, f"POST {UPDATE}"), Frame(DATA, 0, 11, SCORE), trailers)
        self.assertEqual(json.loads(client.body())["rank"], 1)
        self.assertEqual(self.totals(), {"ann": 1})

    def test_streams_are_limited(self) -> None:
        self.serve()
        client = self.client()
        client.send(*(client.head(stream, f"POST {UPDATE}") for stream in range(1, 203, 2)))
        self.assertEqual(client.until(RESET), Frame(RESET, 0, 201, h2.REFUSED_STREAM.to_bytes(4)))

    def test_an_oversized_head_affects_only_its_stream(self) -> None:
        self.serve()
        client = self.client()
        for head in (client.head(1, f"GET {TOP}?{'x' * 65_000}"), client.head(3, f"POST {UPDATE}", cookie="c" * 17_000),
                     client.head(5, f"GET {TOP}", **{f"x{n}": "" for n in range(600)})):
            client.send(*head.split(), *([] if head.flags & END_STREAM else [Frame(DATA, END_STREAM, head.stream, SCORE)]))
            problem = json.loads(client.body())
            self.assertEqual((problem["status"], problem["code"]), (431, "headers_too_large"))
        client.send(*client.head(7, f"HEAD {TOP}", cookie="c" * 17_000)._replace(flags=END_STREAM).split())
        self.assertTrue(client.until(HEADERS).flags & END_STREAM)
        # A field enters the compression table, and then each byte repeats it.
        head = client.head(9, f"GET {TOP}")
        client.send(head._replace(payload=head.payload + b"\x40" + h2.literal("x") + h2.literal("x" * 4000) + b"\xbe" * 10_000))
        self.assertEqual(client.until(RESET, GOAWAY), Frame(RESET, 0, 9, h2.ENHANCE_YOUR_CALM.to_bytes(4)))
        client.send(client.head(11, f"GET {TOP}"))
        self.assertEqual(json.loads(client.body())["entries"], [])

    def test_answered_requests_may_bring_a_ping_and_a_reset(self) -> None:
        self.serve()
        client = self.client(window=0)
        for first in range(1, 2400, 100):
            streams = range(first, first + 100, 2)
            client.send(*(frame for n in streams for frame in (client.head(n, f"GET {TOP}"), PINGING)))
            self.assertEqual({client.until(HEADERS, GOAWAY).kind for _ in streams}, {HEADERS})
            client.send(*(cancel(n) for n in streams))

    def test_a_flood_retires_the_connection_and_then_ends_it(self) -> None:
        self.serve()
        floods: dict[str, Callable[[int], list[Frame]]] = {
            "resets": lambda n: [client.head(n, f"GET {TOP}"), cancel(n)],
            "malformed": lambda n: [client.head(n, f"GET {TOP}", upgrade="x"), cancel(n)],
            "pings": lambda _: [PINGING], "settings": lambda _: [Frame(h2.SETTINGS, 0, 0)], "empty": lambda _: [Frame(DATA, 0, 3)],
        }

        def flood(name: str, first: int) -> Frame:
            """In parts, because the library ends a connection that has 1000 acknowledgements waiting."""
            for start in range(first, first + 4000, 200):
                client.send(*(frame for n in range(start, start + 200, 2) for frame in floods[name](n)), Frame(PING, 0, 0, b"progress"))
                while (frame := client.until(PING, GOAWAY)).kind == PING and frame.payload != b"progress":
                    pass
                if frame.kind == GOAWAY:
                    return frame
            raise AssertionError("the flood was accepted")

        for name in floods:
            with self.subTest(name):
                client = self.client()
                client.send(client.head(1, f"POST {UPDATE}"), client.head(3, f"POST {UPDATE}"))
                self.assertEqual(flood(name, 5).payload, b"\x7f\xff\xff\xff" + bytes(4))
                while (ping := client.until(PING)).flags & h2.ACK:
                    pass
                client.send(ping._replace(flags=h2.ACK))
                self.assertEqual(client.until(GOAWAY).error, h2.NO_ERROR)
                client.send(Frame(DATA, END_STREAM, 1, SCORE))
                self.assertEqual(json.loads(client.body())["rank"], 1)
                self.assertEqual(flood(name, 10_001).error, h2.ENHANCE_YOUR_CALM)
                self.assertRaises((EOFError, ConnectionError), client.until)

    def test_a_proxy_may_reset_the_request_that_the_notice_overtook(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, f"POST {UPDATE}"))
        client.send(*(frame for n in range(3, 2103, 2) for frame in (client.head(n, f"POST {UPDATE}"), cancel(n))))
        client.until(GOAWAY)
        client.send(cancel(2103), Frame(DATA, END_STREAM, 1, SCORE))
        self.assertEqual(json.loads(client.body())["rank"], 1)

    def test_a_client_that_ignores_the_notice_gets_no_more_streams(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, "GET /v1/leaderboards/race/live"))
        client.send(*(frame for n in range(3, 2103, 2) for frame in (client.head(n, f"GET {TOP}"), cancel(n))))
        self.assertEqual([client.until(GOAWAY).payload for _ in range(2)], [last.to_bytes(4) + bytes(4) for last in (2**31 - 1, 2101)])
        self.curl(UPDATE, "--json", SCORE.decode())
        while b"ann" not in client.until(DATA).payload:
            pass

    def test_an_endless_head_ends_the_connection(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, f"GET {TOP}")._replace(flags=0), *[Frame(h2.CONTINUATION, 0, 1)] * 9)
        self.assertRaises((EOFError, ConnectionError), client.until)

    def test_a_stalled_reader_loses_the_connections_window(self) -> None:
        self.serve()
        lines = "".join(f'{{"leaderboard":"race","user":"{n:0100}","score":{n}}}\n' for n in range(700))
        self.curl("/v1/scores/bulk", "-H", "Content-Type: application/x-ndjson", "--data-binary", lines)
        client = self.client()
        client.send(client.head(1, f"GET {TOP}?limit=700"))
        held = 0
        while held < 65535:
            held += len(client.until(DATA).payload)
        client.send(client.head(3, f"GET {TOP}?limit=1"))
        client.until(GOAWAY)
        client.send(client.until(PING)._replace(flags=h2.ACK))
        self.assertEqual(client.until(RESET), cancel(1))
        client.send(Frame(h2.WINDOW_UPDATE, 0, 0, held.to_bytes(4)))
        self.assertEqual(len(json.loads(client.body())["entries"]), 1)

    def test_a_refused_body_is_read_only_up_to_a_limit(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, f"POST {UPDATE}", content_length="9000000"))
        self.assertEqual(json.loads(client.body())["status"], 413)
        windows, sent = [65535, 65535], 0
        while True:
            while min(windows) >= sent + 16384:
                client.send(Frame(DATA, 0, 1, bytes(16384)))
                sent += 16384
            if (frame := client.until(h2.WINDOW_UPDATE, RESET)).kind == RESET:
                break
            windows[frame.stream] += int.from_bytes(frame.payload)
        self.assertIn(sent - (1 << 20), range(1, 65536))

    def test_a_slow_body_gets_an_error(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, f"POST {UPDATE}"), Frame(DATA, 0, 1, b"{"))
        self.assertEqual(json.loads(client.body())["status"], 408)
        self.assertEqual(client.until(RESET, GOAWAY).stream, 1)

    def test_stalled_streams_and_idle_connections_end(self) -> None:
        self.serve("http-idle-seconds=1", "http-body-rate-min=0")
        client = self.client(window=1)
        client.send(client.head(1, f"GET {TOP}"), client.head(3, f"POST {UPDATE}"), client.head(5, "GET /v1/leaderboards/race/live"))
        self.assertEqual({client.until(RESET) for _ in range(3)}, {Frame(RESET, 0, n, h2.CANCEL.to_bytes(4)) for n in (1, 3, 5)})
        self.assertEqual(client.until(GOAWAY).error, h2.NO_ERROR)
        # Even if the client ignores the ping.
        self.assertRaises(EOFError, client.until)

    def test_a_stopping_node_finishes_its_requests(self) -> None:
        self.serve()
        client = self.client()
        client.send(client.head(1, f"POST {UPDATE}", expect="100-continue"))
        client.until(HEADERS)
        self.node.process.terminate()
        self.assertEqual(client.until(GOAWAY, PING).payload, b"\x7f\xff\xff\xff" + bytes(4))
        ping = client.until(PING)
        # This request was on its way.
        client.send(client.head(3, f"POST {UPDATE}"), ping._replace(flags=h2.ACK))
        self.assertEqual(client.until(GOAWAY).payload, (3).to_bytes(4) + bytes(4))
        for stream in (1, 3):
            client.send(Frame(DATA, END_STREAM, stream, SCORE))
            self.assertEqual(json.loads(client.body())["rank"], 1)
        self.assertRaises(EOFError, client.until)
        client.connection.close()
        self.assertEqual(self.node.process.wait(PATIENCE), 0)

    def test_a_connection_beyond_the_limit_waits_for_another_to_end(self) -> None:
        self.serve("http-connections-max=2")
        first, _ = self.client(), self.client()
        waiting = self.enterContext(socket.create_connection(("127.0.0.1", self.ports["http"]), PATIENCE))
        # Once accepted, it is closed at once.
        waiting.shutdown(socket.SHUT_WR)
        self.assertFalse(select.select([waiting], [], [], 0.3)[0])
        first.connection.close()
        self.assertEqual(waiting.recv(1), b"")
