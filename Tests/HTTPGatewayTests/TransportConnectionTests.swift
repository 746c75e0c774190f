import ControlPlane
import HTTPTypes
import NIOCore
import Testing

@testable import HTTPGateway

/// When a connection continues and when it ends, over a real socket.
@Suite struct TransportConnectionTests {
    private static let next = "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n"
    private static let last = "GET /readyz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
    private static let score = #"{"leaderboard":"a","user":"ann","score":1}"#

    private static func ask(_ protocols: String, connection: String = "Upgrade, HTTP2-Settings") -> String {
        "GET /healthz HTTP/1.1\r\nHost: x\r\nConnection: \(connection)\r\nUpgrade: \(protocols)\r\nHTTP2-Settings: AAMAAABk\r\n\r\n"
    }

    private static func post(_ lines: String..., body: String = score) -> String {
        let head = ["POST /v1/scores/update HTTP/1.1", "Host: x", "X-Api-Key: \(Gateway.key.text)"]
        let type = ["Content-Type: application/json", "Content-Length: \(body.utf8.count)"]
        return (head + type + lines).joined(separator: "\r\n") + "\r\n\r\n" + body
    }

    private func answers(_ text: String) -> Int { text.ranges(of: "HTTP/1.1 200 OK\r\n").count }

    @Test("A client that asks for HTTP/2 in cleartext gets HTTP/1.1, and keeps its connection")
    func upgrade() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            try await client.createSum("a")
            let port = client.port
            let asked = Self.post("Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AAMAAABk")
            let text = try await rawExchange(
                port, Self.ask("h2c") + Self.next + asked + asked + Self.ask("H2C", connection: "upgrade") + Self.last)
            #expect(answers(text) == 6, "\(text)")
            #expect(!text.contains("101"))
            #expect(text.lowercased().ranges(of: "connection: close").count == 1)
            // The same, however the bytes are cut.
            let trickled = try await rawPieces(port, asked + Self.ask("h2c") + Self.last, byteCount: 7)
            #expect(answers(trickled) == 3, "\(trickled)")
        }
        #expect(gateway.service.submissions.count == 3)
    }

    @Test(
        "The connection ends if another protocol's bytes could follow, or if the parser may disagree",
        arguments: [
            ("websocket", "Upgrade"), ("h2c, websocket", "Upgrade"), ("h2c", "keep-alive"), ("h2c", "xupgrade"),
            ("h2c", "Upgrade\t"), ("h2c", "\"Upgrade\""), ("h2c\r\nUpgrade: h2c", "Upgrade"), ("TLS/1.0", "Upgrade"),
        ])
    func otherProtocols(protocols: String, connection: String) async throws {
        try await Gateway().run { client in
            let text = try await rawExchange(
                client.port, Self.next + Self.ask(protocols, connection: connection) + Self.next)
            #expect(answers(text) == 2, "\(text)")
            #expect(text.lowercased().ranges(of: "connection: close").count == 1)
        }
    }

    @Test("Bytes after a request for HTTP/2 are checked like any other request")
    func smuggling() async throws {
        let gateway = Gateway()
        try await gateway.run { client in
            let port = client.port
            let preface = try await rawExchange(port, Self.ask("h2c") + "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + Self.next)
            #expect(answers(preface) == 1, "\(preface)")
            #expect(preface.contains("HTTP/1.1 400 Bad Request\r\n"))
            let both = Self.ask("h2c").replacing(
                "Upgrade: h2c", with: "Upgrade: h2c\r\nContent-Length: 4\r\nTransfer-Encoding: chunked")
            #expect(answers(try await rawExchange(port, both + "0\r\n\r\n" + Self.next)) == 0)
        }
    }

    @Test("An HTTP/1.0 client gets no chunks and no interim answers, and the connection ends unless it asks to keep it")
    func oldClients() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let port = client.port
            func old(_ text: String) -> String { text.replacing("HTTP/1.1", with: "HTTP/1.0") }
            let plain = try await rawExchange(port, old(Self.next))
            #expect(answers(plain) == 1)
            #expect(plain.lowercased().contains("connection: close"))
            let kept = old(Self.post("Connection: keep-alive", "Expect: 100-continue"))
            let text = try await rawExchange(port, kept + kept + old(Self.next))
            #expect(answers(text) == 3, "\(text)")
            #expect(!text.contains("100 Continue"))
            let upload = old(Self.post("Connection: keep-alive", "Accept: application/x-ndjson"))
                .replacing("scores/update", with: "scores/bulk").replacing(
                    "application/json", with: "application/x-ndjson")
            let streamed = try await rawExchange(port, upload)
            #expect(streamed.hasPrefix("HTTP/1.0 200 OK\r\n"), "\(streamed)")
            #expect(!streamed.lowercased().contains("transfer-encoding"))
            #expect(streamed.contains("\r\n\r\n{"))
        }
    }

    @Test("A client that asks before it sends a body gets permission when its turn comes")
    func expectation() async throws {
        try await Gateway().run { client in
            try await client.createSum("a")
            let first = Self.post("Accept: application/x-ndjson")
                .replacing("scores/update", with: "scores/bulk").replacing(
                    "application/json", with: "application/x-ndjson")
            let second = Self.post("Expect: 100-continue", "Connection: close", body: "")
                .replacing("Content-Length: 0", with: "Content-Length: \(Self.score.utf8.count)")
            // The body comes only after the answer that asks for it.
            let text = try await rawConversation(
                client.port, first + second, awaiting: "100 Continue\r\n\r\n", Self.score)
            let parts = text.split(separator: "HTTP/1.1 100 Continue\r\n\r\n", omittingEmptySubsequences: false)
            #expect(parts.count == 2, "\(text)")
            #expect(parts.first?.hasSuffix("\r\n0\r\n\r\n") == true, "\(text)")
            #expect(parts.last?.hasPrefix("HTTP/1.1 200 OK\r\n") == true, "\(text)")
        }
    }

    @Test("A complete URL as the target counts as its path")
    func wholeURLs() async throws {
        try await Gateway().run { client in
            let port = client.port
            for target in ["http://other/healthz", "HTTPS://other:8443/healthz?", "http://[::1]/healthz"] {
                let text = try await rawExchange(port, Self.last.replacing("/readyz", with: target))
                #expect(answers(text) == 1, "\(target): \(text)")
            }
            let root = try await rawExchange(port, Self.last.replacing("/readyz", with: "http://other"))
            #expect(root.contains(#""name":"Laurel""#))
        }
    }
}
