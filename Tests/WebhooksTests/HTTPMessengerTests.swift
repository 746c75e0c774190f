import Admission
import AsyncIO
import CurlClients
import EventHistories
import Foundation
import Leaderboards
import NodeCalls
import Synchronization
import TestSupport
import Testing

@testable import Webhooks

@Suite("Where webhooks may go")
struct HTTPMessengerTests {
    private func dryRun(_ url: String, at addresses: [String], allowing ranges: [String] = []) async throws -> Answer {
        let rules = TargetRules(allowing: try ranges.map { try AddressRange($0) })
        let client = DryClient(addresses: addresses.compactMap { IPAddress($0) })
        return try await HTTPMessenger(rules: rules, client: client, clock: SystemClock()).send(message(url))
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
        let host = try #require(WebAddress(url)).host
        let answer = try await dryRun(url, at: HostAddresses.resolve(host).map(\.description))
        #expect(answer.result.problem?.contains("private address") == true)
    }

    @Test("All addresses of a name are checked, and only allowed ones are tried")
    func names() async throws {
        let url = "https://hooks.example/"
        for address in ["10.0.0.7", "169.254.169.254", "fd00:ec2::254", "64:ff9b::a00:1"] {
            let refused = try await dryRun(url, at: [address])
            #expect(refused.result.problem?.contains("private address") == true)
            #expect(try await dryRun(url, at: [address, "1.1.1.1", address]).text == "1.1.1.1")
        }
        #expect(try await dryRun(url, at: []).result.problem == "hooks.example has no address.")
        let many = (1...6).map { "127.0.0.\($0)" } + ["::1"]
        let tried = try await dryRun(url, at: many, allowing: ["127.0.0.0/8", "::1"]).text
        #expect(tried == "127.0.0.1 ::1 127.0.0.2 127.0.0.3 127.0.0.4")
        let plain = try await dryRun("http://hooks.example/", at: ["1.1.1.1"])
        #expect(plain.result.problem?.contains("must begin with https://") == true)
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
        // The name server's second answer would have only that one.
        let answers = Mutex([["127.0.0.3", "127.0.0.1"]])
        var configuration = CurlHTTPClient.Configuration.thirdParties(trust: .system)
        configuration.addressLifetime = .seconds(86_400)
        configuration.resolve = { _ in answers.withLock { $0.popLast() ?? ["127.0.0.3"] }.compactMap { IPAddress($0) } }
        let messenger = HTTPMessenger(
            rules: TargetRules(allowing: [try AddressRange("127.0.0.0/8")]), client: CurlHTTPClient(configuration),
            clock: SystemClock(), timeout: .seconds(patience))
        for path in ["long", "cut", "redirect", "busy", "gone"] {
            let answer = try await messenger.send(message("http://hooks.localhost:\(port)/\(path)"))
            switch path {
            case "long":
                #expect(answer.result.status == 200 && answer.text.utf8.count == 1024, "\(answer)")
            case "cut": #expect(answer.isSuccess, "\(answer)")
            case "redirect": #expect(answer.result.status == 302 && !answer.isSuccess)
            case "busy": #expect(answer.result.status == 503 && answer.retryAfter != nil)
            default: #expect(answer.isGone && answer.text == "host hooks.localhost:\(port)")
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

/// Connects nowhere, and responds with the addresses that the request's policy would try.
private struct DryClient: HTTPClient {
    let addresses: [IPAddress]

    func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse {
        let candidates = try request.policy.candidates(among: addresses)
        var response = OutgoingResponse(status: 200)
        response.received = Array(candidates.map(\.description).joined(separator: " ").utf8)
        return response
    }
}
