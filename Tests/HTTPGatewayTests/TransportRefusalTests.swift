import Formats
import Foundation
import Testing

@testable import HTTPGateway

/// The answers to bytes that aren't a valid request.
@Suite struct TransportRefusalTests {
    private struct Document: Decodable {
        var code, detail, type, request_id: String
        var status: Int
    }

    @Test(
        "An invalid request gets a problem document with the reason",
        arguments: [
            ("GET /v1/leaderboards/a/rank/José HTTP/1.1\r\nHost: x", "invalid_path", "%C3%A9"),
            ("GET /a#b HTTP/1.1\r\nHost: x", "invalid_path", "percent-encoded"),
            ("GET /a HTTP/1.1", "malformed_request", "Host"),
            (
                "POST /a HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nTransfer-Encoding: chunked", "malformed_request",
                "Content-Length"
            ),
            ("GIMME /a HTTP/1.1\r\nHost: x", "malformed_request", "method"),
            ("GET /a HTTP/1.1\r\nHost: x\r\nnonsense", "malformed_request", "CR LF"),
        ])
    func reasons(request: String, code: String, word: String) async throws {
        try await Gateway().run { client in
            let text = try await rawExchange(client.port, request + "\r\n\r\n")
            let parts = text.split(separator: "\r\n\r\n", maxSplits: 1)
            #expect(parts.count == 2, "\(text)")
            #expect(parts[0].hasPrefix("HTTP/1.1 400 Bad Request\r\n"))
            for line in ["content-type: application/problem+json", "cache-control: no-store", "connection: close"] {
                #expect(parts[0].lowercased().contains(line), "\(text)")
            }
            #expect(parts[0].lowercased().contains("content-length: \(parts[1].utf8.count)"))
            let document = try JSONDecoder().decode(Document.self, from: Data(parts[1].utf8))
            #expect(document.code == code && document.status == 400)
            #expect(document.type == "/docs/errors#\(code)")
            #expect(document.detail.contains(word), "\(document.detail)")
            #expect(parts[0].contains(document.request_id))
        }
    }

    @Test("Each line of the access log is JSON in ASCII, whatever bytes the client sends")
    func accessLog() async throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "access-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        var gateway = Gateway()
        let log = try AccessLog(path: path, logger: Gateway.quiet)
        gateway.configuration.accessLog = log
        let count = 60
        try await gateway.run { client in
            var state: UInt64 = 11
            func bytes() -> [UInt8] {
                (0..<12).map { _ in
                    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                    let byte = UInt8(truncatingIfNeeded: state >> 40)
                    // The others end a header, and so the request.
                    return byte < 0x20 || byte == 0x7F ? UInt8(ascii: "\"") : byte
                }
            }
            for _ in 0..<count {
                var request = Array("GET /v1/leaderboards/".utf8)
                request += bytes().flatMap { Array("%\(String($0 | 0x10, radix: 16))".utf8) }
                request += Array("/top HTTP/1.1\r\nHost: x\r\nConnection: close\r\nUser-Agent: ".utf8) + bytes()
                request += Array("\r\nX-Request-Id: ".utf8) + bytes() + Array("\r\nX-Api-Key: ".utf8) + bytes()
                _ = try await rawExchange(client.port, request + Array("\r\n\r\n".utf8))
            }
        }
        log.write()
        let lines = try Data(contentsOf: URL(filePath: path)).split(separator: UInt8(ascii: "\n"))
        #expect(lines.count == count)
        for line in lines {
            #expect(line.allSatisfy { (0x20...0x7E).contains($0) })
            #expect(throws: Never.self) { try JSONSerialization.jsonObject(with: line) }
        }
    }
}
