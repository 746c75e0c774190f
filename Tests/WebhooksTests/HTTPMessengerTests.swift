import Admission
import EventHistories
import Foundation
import Leaderboards
import NIOCore
import NodeCalls
import Synchronization
import TestSupport
import Testing

@testable import Webhooks

@Suite("Where webhooks may go")
struct HTTPMessengerTests {
    private func messenger(
        allowing ranges: [String] = [], _ addresses: [String]...
    ) throws -> HTTPMessenger {
        let answers = Mutex(addresses)
        return HTTPMessenger(
            TargetRules(allowing: try ranges.map { try AddressRange($0) }), clock: StoppedClock(),
            // Other tests keep the processor for a while.
            timeout: .minutes(10)
        ) { _ in
            answers.withLock { ($0.count > 1 ? $0.removeFirst() : $0[0]).compactMap { IPAddress($0) } }
        }
    }

    private func message(_ url: String) -> Message { Message(url: url, headers: [], body: Array("{}".utf8)) }

    @Test(
        "Nothing is sent to this machine or a private network, however it is written",
        arguments: [
            "https://127.0.0.1/", "https://127.1/", "https://2130706433/", "https://0x7f000001/", "https://0177.0.0.1/",
            "https://localhost/", "https://LOCALHOST/", "https://[::1]/", "https://[::ffff:127.0.0.1]/",
            "https://[::ffff:7f00:1]/", "https://0/", "https://0.0.0.0/", "https://[::]/",
        ])
    func ourselves(url: String) async throws {
        // The machine's own resolver says what each of them is.
        let messenger = HTTPMessenger(TargetRules(), clock: SystemClock())
        let error = await #expect(throws: HTTPMessenger.Refusal.self) {
            try await messenger.checkedAddresses(of: #require(WebAddress(url)))
        }
        #expect(error?.reason.contains("private address") == true)
    }

    @Test("All addresses of a name are checked, and one bad one is enough")
    func names() async throws {
        let address = try #require(WebAddress("https://hooks.example/"))
        for addresses in [["10.0.0.7"], ["1.1.1.1", "169.254.169.254"], ["fd00:ec2::254"], ["64:ff9b::a00:1"], []] {
            await #expect(throws: HTTPMessenger.Refusal.self) {
                try await messenger(addresses).checkedAddresses(of: address)
            }
        }
        let many = try messenger(allowing: ["127.0.0.0/8", "::1"], (1...6).map { "127.0.0.\($0)" } + ["::1"])
        let tried = try await many.checkedAddresses(of: address).map(\.description)
        #expect(tried == ["127.0.0.1", "::1", "127.0.0.2", "127.0.0.3", "127.0.0.4"])
        #expect(try await messenger(["1.1.1.1"]).checkedAddresses(of: address) == [IPAddress("1.1.1.1")])
        let plain = try #require(WebAddress("http://hooks.example/"))
        await #expect(throws: HTTPMessenger.Refusal.self) {
            try await messenger(["1.1.1.1"]).checkedAddresses(of: plain)
        }
    }

    @Test(
        "The text of an address already shows some mistakes",
        arguments: [
            ("https://hooks.example/x", true), ("http://hooks.example/x", false), ("https://10.0.0.7/x", false),
            ("https://localhost/", false), ("https://a.localhost/", false), ("ftp://hooks.example/", false),
            ("https://user@hooks.example/", false), ("https://[fd00::1]/", false), ("https://1.1.1.1/", true),
            ("", false),
        ])
    func texts(url: String, isGood: Bool) throws {
        #expect((TargetRules().problem(withURL: url) == nil) == isGood)
        let open = TargetRules(allowing: [try AddressRange("10.0.0.0/8")])
        #expect(open.problem(withURL: "http://10.0.0.7/x") == nil)
        #expect(open.problem(withURL: "http://127.0.0.1/x") != nil)
    }

    @Test("The request goes to the address that was checked, whatever the name means a moment later")
    func pinning() async throws {
        let server = try ChildProcess(["/usr/bin/python3", "-u", "-c", Self.program])
        defer { server.end() }
        let port = try #require(server.output.line(containing: "port ")?.split(separator: " ").last)
        // Nothing listens at the first address.
        // The second answer of the name server would be a private address that isn't allowed.
        let messenger = try messenger(allowing: ["127.0.0.0/8"], ["127.0.0.3", "127.0.0.1"], ["10.0.0.7"])
        for path in ["long", "cut", "redirect", "busy", "gone"] {
            let answer = try await messenger.send(message("http://hooks.example:\(port)/\(path)"))
            switch path {
            case "long":
                #expect(answer.result.status == 200 && answer.text.utf8.count == 1024, "\(answer)")
            case "cut": #expect(answer.isSuccess, "\(answer)")
            case "redirect": #expect(answer.result.status == 302 && !answer.isSuccess)
            case "busy": #expect(answer.result.status == 503 && answer.retryAfter != nil)
            default: #expect(answer.isGone && answer.text == "host hooks.example:\(port)")
            }
        }
    }

    private static let program = #"""
        import http.server, socket

        class Receiver(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self):
                self.rfile.read(int(self.headers["content-length"]))
                if self.path == "/cut":
                    self.close_connection = True
                    self.wfile.write(b"HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\nok")
                    return
                status, headers, body = {
                    "/long": (200, {}, b"x" * 5000),
                    "/redirect": (302, {"location": "/gone"}, b""),
                    "/busy": (503, {"retry-after": "120"}, b""),
                    "/gone": (410, {}, b"host " + self.headers["host"].encode()),
                }[self.path]
                self.send_response(status)
                for name, value in (headers | {"content-length": str(len(body))}).items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *arguments):
                pass

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
        refusing = socket.socket()
        refusing.bind(("127.0.0.3", server.server_port))
        print("port", server.server_port)
        server.serve_forever()
        """#
}

/// An address that was checked stays so.
private struct StoppedClock: NodeClock {
    func now() -> Timestamp { Timestamp(seconds: 1_800_000_000) }
    func uptime() -> Duration { .zero }
    func randomNumber() -> UInt64 { 1 }
    func sleep(for duration: Duration) async throws {}
}
