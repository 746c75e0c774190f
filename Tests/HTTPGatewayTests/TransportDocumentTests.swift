import Codecs
import HTTPSupport
import HTTPTypes
import NIOCore
import Testing

@testable import HTTPGateway

/// The documentation at `/docs/`.
@Suite struct TransportDocumentTests {
    private static let browser: HTTPFields = [.accept: "text/html,application/xhtml+xml,*/*;q=0.8"]

    private func get(_ client: Gateway.Client, _ path: String, _ headers: HTTPFields = [:]) async throws
        -> Gateway.Answer
    {
        try await client.send(.get, path, headers: headers, addsKey: false)
    }

    @Test("Every error links to its section on the page for browsers")
    func errors() async throws {
        try await Gateway().run { client in
            let refusal = try await get(client, "/v1/leaderboards")
            #expect(refusal.text("doc_url") == "/docs/errors#missing_api_key")
            #expect(refusal.text("type") == refusal.text("doc_url"))
            let moved = try await get(client, "/docs/errors", Self.browser)
            #expect(moved.status == 308 && moved.headers[.location] == "reference/errors")
            let page = try await get(client, "/docs/reference/errors", Self.browser)
            #expect(page.status == 200)
            #expect(page.headers[.contentType] == "text/html; charset=utf-8")
            for code in ProblemCode.allCases { #expect(page.body.contains("<h3 id=\"\(code.rawValue)\">"), "\(code)") }
        }
    }

    @Test("Links begin with the public address, if there is one, and never contain parts of the request")
    func publicURL() async throws {
        var gateway = Gateway()
        let misled = try await gateway.run {
            try await get($0, "/v1/leaderboards", [.init("X-Forwarded-Host")!: "evil.example"])
        }
        #expect(!misled.body.contains("evil"))
        gateway.configuration.publicURL = "https://scores.example/api/"
        try await gateway.run { client in
            let refusal = try await get(client, "/nothing")
            #expect(refusal.text("doc_url") == "https://scores.example/api/docs/errors#not_found")
            let root = try await get(client, "/")
            #expect(root.headers[.contentType] == "application/json")
            #expect(root.text("documentation") == "https://scores.example/api/docs/")
        }
    }

    @Test("Browsers get HTML, other clients its Markdown, and files have their own types")
    func forms() async throws {
        try await Gateway().run { client in
            #expect(try await get(client, "/docs/errors").body.hasPrefix("# Errors\n"))
            #expect(try await get(client, "/docs/errors.md", Self.browser).body.hasPrefix("# Errors\n"))
            #expect(try await get(client, "/", Self.browser).body.contains("<h1>Laurel</h1>"))
            let moved = try await get(client, "/docs")
            #expect(moved.status == 308 && moved.headers[.location] == "docs/")
            for (path, type) in [
                ("/docs/", "text/plain; charset=utf-8"), ("/docs/openapi.yaml", "application/yaml"),
                ("/docs/dashboard.svg", "image/svg+xml"), ("/docs/data/nba-war.csv", "text/csv; charset=utf-8"),
            ] {
                let answer = try await get(client, path)
                #expect(answer.status == 200 && answer.headers[.contentType] == type, "\(path)")
                #expect(answer.headers[.xContentTypeOptions] == "nosniff")
                #expect(answer.headers[.contentSecurityPolicy]?.hasPrefix("default-src 'none'") == true)
            }
            for path in [
                "/docs/nothing", "/docs/../Package.swift", "/docsx", "/Package.swift", "/docs/%2e%2e/README.md",
            ] {
                #expect(try await get(client, path).text("code") == "not_found", "\(path)")
            }
            let post = try await client.post("/docs/errors", "")
            #expect(post.status == 405 && post.headers[.allow] == "GET, HEAD")
        }
    }

    @Test("Search needs no key, and the policy of pages allows its form")
    func search() async throws {
        try await Gateway().run { client in
            let page = try await get(client, "/docs/search?q=missing%5Fapi_key", Self.browser)
            #expect(page.status == 200 && page.headers[.contentType] == "text/html; charset=utf-8")
            #expect(page.body.contains(##"<a href="reference/errors#missing_api_key">"##))
            #expect(page.headers[.contentSecurityPolicy]?.contains("form-action 'self'") == true)
            #expect(try await client.post("/docs/search", "").status == 405)
        }
    }

    @Test("A film comes in parts")
    func parts() async throws {
        try await Gateway().run { client in
            let film = try await client.raw(.get, "/docs/first-day.mp4", headers: [.acceptEncoding: "gzip"])
            #expect(film.status == .ok && film.headers[.acceptRanges] == "bytes")
            #expect(film.headers[.contentEncoding] == nil)
            let count = film.body.readableBytes
            let tag = try #require(film.headers[.eTag])
            for (range, wanted) in [("bytes=0-1", 0..<2), ("bytes=100-", 100..<count), ("bytes=-5", count - 5..<count)]
            {
                let part = try await client.raw(
                    .get, "/docs/first-day.mp4", headers: [.range: range, .ifRange: tag])
                #expect(part.status == .partialContent)
                #expect(part.headers[.contentRange] == "bytes \(wanted.lowerBound)-\(wanted.upperBound - 1)/\(count)")
                #expect(part.body == film.body.getSlice(at: wanted.lowerBound, length: wanted.count))
            }
            let changed = try await client.raw(
                .get, "/docs/first-day.mp4", headers: [.range: "bytes=0-1", .ifRange: "\"other\""])
            #expect(changed.status == .ok && changed.body == film.body)
            let beyond = try await client.raw(.get, "/docs/first-day.mp4", headers: [.range: "bytes=\(count)-"])
            #expect(beyond.status == .rangeNotSatisfiable && beyond.headers[.contentRange] == "bytes */\(count)")
        }
    }

    @Test("Caches may keep a page, and check whether it has changed")
    func caching() async throws {
        try await Gateway().run { client in
            let page = try await client.raw(.get, "/docs/reference/errors", headers: Self.browser)
            #expect(page.headers[.cacheControl] == "public, max-age=300")
            #expect(page.headers[.vary] == "Accept, Accept-Encoding")
            let tag = try #require(page.headers[.eTag])
            let same = try await get(
                client, "/docs/reference/errors", [.accept: "text/html", .ifNoneMatch: "\"x\", \(tag)"])
            #expect(same.status == 304 && same.body.isEmpty && same.headers[.eTag] == tag)
            #expect(try await get(client, "/docs/reference/errors", [.ifNoneMatch: tag]).status == 200)
            let packed = try await client.raw(
                .get, "/docs/reference/errors", headers: [.accept: "text/html", .acceptEncoding: "gzip"])
            #expect(packed.headers[.contentEncoding] == "gzip")
            let inflater = GzipInflater()
            inflater.append(packed.body)
            var text = ByteBuffer()
            while var piece = try inflater.next() { text.writeBuffer(&piece) }
            #expect(text == page.body)
            let head = try await client.raw(.head, "/docs/reference/errors", headers: Self.browser)
            #expect(head.headers[.contentLength] == "\(page.body.readableBytes)" && head.body.readableBytes == 0)
        }
    }
}
