import Codecs
import Cryptography
import Documentation
import Formats
import HTTPTypes
import NIOCore
import Synchronization

/// The documentation, public and without a key: HTML pages for browsers, their Markdown for other clients, and the
/// files that they link to. Also the JavaScript SDK, which pages of any origin may import.
///
/// Each file is cached after its first request, plain and compressed: at most once as HTML and once as it is.
final class StaticFiles: Sendable {
    /// Not stored, so that a start doesn't parse the table of contents.
    private var manual: Manual { Manual.embedded }
    private let publicURL: String
    private let cache = Mutex<[CacheKey: CachedFile]>([:])

    private struct CacheKey: Hashable {
        var path: String
        var type: String
    }

    private struct CachedFile: Sendable {
        var headers: HTTPFields
        var body: ByteBuffer
        /// Nil for videos, which are already compressed and are served in ranges.
        var gzipped: ByteBuffer?
    }

    init(publicURL: String?) {
        var publicURL = publicURL ?? ""
        while publicURL.last == "/" { publicURL.removeLast() }
        self.publicURL = publicURL
    }

    /// The public address of a page.
    ///
    /// An absolute address is better (RFC 9457, 3.1.1), but only the operator knows it: `Host` is the client's claim,
    /// and an attacker who gets it into another client's request could choose where the link leads. Without the setting
    /// the address is a path from the root, as the RFC recommends for relative ones.
    func address(of page: String) -> String { "\(publicURL)/docs/\(page)" }

    /// Nil if there is no file at that path, and for a search.
    func answer(to request: Request, at path: Substring, _ exchange: RequestNotes?) throws(Problem) -> Response? {
        let address = String(path.dropFirst())
        let isHTML = request.headers.value(of: .accept)?.contains("text/html") ?? false
        let isSDK = address.hasPrefix("sdk/") && address.hasSuffix(".js")
        let name = isSDK ? "docs/source/sdks/javascript/\(address.dropFirst(4))" : address
        let resource = name.hasPrefix("docs") ? manual.resource(at: name, acceptsHTML: isHTML) : nil
        guard resource != nil || address.isEmpty else { return nil }
        guard request.method == .get || request.method == .head else { throw Problem(allowing: [.get]) }
        exchange?.note { $0.page = String(path) }
        var file: CachedFile
        switch resource {
        case .search?: return nil
        case .redirect(let target)?:
            return Response(
                status: .permanentRedirect,
                headers: [.location: target, .cacheControl: Self.freshness, .vary: "Accept"])
        case .page(let page)?: file = cached(page.path, Manual.htmlType) { Array(manual.html(of: page).utf8) }
        case .file(let source)? where isSDK:
            file = cached(source.path, "text/javascript; charset=utf-8") { withoutComments(source.text) }
            file.headers[.accessControlAllowOrigin] = "*"
        case .file(let source)?: file = cached(source.path, source.contentType) { source.bytes }
        case nil where isHTML: file = cached("", Manual.htmlType) { Array(manual.welcome().utf8) }
        case nil: file = cached("", "application/json") { Array(summary.utf8) }
        }
        return response(to: request, with: file)
    }

    /// Nil unless `path` is the search page. Results aren't cached, because clients choose the query.
    func search(at path: Substring, _ query: Substring) async -> Response? {
        guard path.dropFirst() == Manual.searchAddress else { return nil }
        let body = ByteBuffer(string: await SearchPage.shared.html(queryString: String(query)))
        return Response(status: .ok, headers: headers(Manual.htmlType, body), body: .complete(body))
    }

    /// Drops a script's comment lines, as `sdks/pack` does.
    private func withoutComments(_ script: String) -> [UInt8] {
        let lines = script.split(separator: "\n", omittingEmptySubsequences: false).filter { line in
            let code = line.drop { $0 == " " }
            return !code.hasPrefix("//") && !code.hasPrefix("/**") && !code.hasPrefix("*")
        }
        return Array(lines.joined(separator: "\n").utf8)
    }

    private func response(to request: Request, with file: CachedFile) -> Response {
        if let known = request.headers.value(of: .ifNoneMatch), let tag = file.headers[.eTag] {
            let tags = known.split(separator: ",").map { $0.filter { $0 != " " } }
            if tags.contains(tag) || tags == ["*"] { return Response(status: .notModified, headers: file.headers) }
        }
        guard let gzipped = file.gzipped else { return part(of: file, request) }
        guard let accepted = request.headers.value(of: .acceptEncoding), acceptsGzip(accepted) else {
            return Response(status: .ok, headers: file.headers, body: .complete(file.body))
        }
        var headers = file.headers
        headers[.contentEncoding] = "gzip"
        return Response(status: .ok, headers: headers, body: .complete(gzipped))
    }

    private func part(of file: CachedFile, _ request: Request) -> Response {
        let count = file.body.readableBytes
        let isSame = request.headers.value(of: .ifRange).map { $0 == file.headers[.eTag] } ?? true
        let wanted = request.method == .get && isSame ? request.headers.value(of: .range) : nil
        var headers = file.headers
        switch RequestedPart(wanted, of: count) {
        case .all: return Response(status: .ok, headers: headers, body: .complete(file.body))
        case .nothing:
            headers[.contentRange] = "bytes */\(count)"
            return Response(status: .rangeNotSatisfiable, headers: headers)
        case .bytes(let range):
            headers[.contentRange] = "bytes \(range.lowerBound)-\(range.upperBound - 1)/\(count)"
            let part = file.body.getSlice(at: file.body.readerIndex + range.lowerBound, length: range.count)!
            return Response(status: .partialContent, headers: headers, body: .complete(part))
        }
    }

    private func cached(_ path: String, _ type: String, _ bytes: () -> [UInt8]) -> CachedFile {
        let key = CacheKey(path: path, type: type)
        if let file = cache.withLock({ $0[key] }) { return file }
        let body = ByteBuffer(bytes: bytes())
        let headers = headers(type, body)
        let file = CachedFile(
            headers: headers, body: body, gzipped: headers[.acceptRanges] == nil ? body.gzipped() : nil)
        cache.withLock { $0[key] = file }
        return file
    }

    /// Documents change only with the program, so caches may keep them. Not for long, since nodes are upgraded one by
    /// one.
    private static let freshness = "public, max-age=300"

    private func headers(_ type: String, _ body: ByteBuffer) -> HTTPFields {
        let digest = SHA256.digest(of: body.readableBytesView).bytes.prefix(8).reduce(0 as UInt64) {
            $0 << 8 | UInt64($1)
        }
        var headers: HTTPFields = [
            .contentType: type, .cacheControl: Self.freshness, .vary: "Accept, Accept-Encoding",
            // Weak, since it also stands for the gzipped bytes.
            .eTag: "W/\"\(String(digest, radix: 16))\"",
            .contentSecurityPolicy: Manual.policy(of: type),
            .xContentTypeOptions: "nosniff",
        ]
        if type.hasPrefix("video/") {
            headers[.acceptRanges] = "bytes"
            headers[.eTag] = "\"\(String(digest, radix: 16))\""
        }
        return headers
    }

    /// The root page, for clients other than browsers.
    private var summary: String {
        let json: JSONValue = [
            "name": .string("Laurel"), "api": .string("\(publicURL)/v1"),
            "documentation": .string("\(publicURL)/docs/"), "openapi": .string(address(of: "openapi.yaml")),
        ]
        return json.description
    }
}
