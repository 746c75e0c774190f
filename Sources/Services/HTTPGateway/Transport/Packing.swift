import Codecs
import Formats
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore

/// Bodies that are packed with gzip, in both directions.
extension PublicResponder {
    /// Unpacks the body of a request while it is read.
    func unpack(_ request: inout Request) throws(Problem) {
        switch request.headers.value(of: .contentEncoding)?.lowercased() {
        case nil, "identity"?: return
        case "gzip"?, "x-gzip"?:
            request = request.with(UnpackedBody(packed: request.body, limits: configuration.unpacking))
        default:
            var problem = Problem(.unsupportedMediaType, "Content-Encoding must be gzip or absent.")
            problem.headers[.acceptEncoding] = "gzip"
            throw problem
        }
    }

    /// Packs an answer if it is long enough and the client accepts gzip. Streams aren't packed, since each line must
    /// arrive as soon as it is written. Nor are answers with an ETag, which stands for the exact bytes.
    func packed(_ response: Response, for request: Request) -> Response {
        guard case .complete(let body) = response.body, body.readableBytes >= configuration.packByteCountMin,
            !response.headers.contains(.eTag), !response.headers.contains(.contentEncoding)
        else { return response }
        var response = response
        response.headers.append(HTTPField(name: .vary, value: "Accept-Encoding"))
        guard let accepted = request.headers.value(of: .acceptEncoding), acceptsGzip(accepted) else { return response }
        response.headers[.contentEncoding] = "gzip"
        response.body = .complete(body.gzipped())
        return response
    }
}

/// Whether `Accept-Encoding` allows gzip: named with a weight above 0, or covered by `*`.
func acceptsGzip(_ header: String) -> Bool {
    var any = false
    for element in header.split(separator: ",") {
        let parts = element.split(separator: ";").map { $0.filter { $0 != " " && $0 != "\t" }.lowercased() }
        guard let name = parts.first else { continue }
        let weight =
            parts.dropFirst().first { $0.hasPrefix("q=") }.map {
                ClientNumber.decimal($0.dropFirst(2), in: ClientNumber.finiteDecimals) ?? 0
            } ?? 1
        if name == "gzip" || name == "x-gzip" { return weight > 0 }
        if name == "*" { any = weight > 0 }
    }
    return any
}

/// A body that is unpacked while it is read.
private struct UnpackedBody: AsyncSequence, Sendable {
    let packed: RequestBody
    let limits: GzipInflater.Limits

    struct AsyncIterator: AsyncIteratorProtocol {
        var packed: RequestBody.AsyncIterator
        let inflater: GzipInflater

        @concurrent
        mutating func next() async throws -> ByteBuffer? {
            do {
                while true {
                    if let piece = try inflater.next() { return piece }
                    guard let piece = try await packed.next() else { break }
                    inflater.append(piece)
                }
                try inflater.finish()
                return nil
            } catch let failure as GzipInflater.Failure {
                switch failure {
                case .malformed: throw Problem(.invalidEncoding, "The body isn't gzip, or it is damaged.")
                case .truncated: throw Problem(.invalidEncoding, "The body ends too early.")
                case .ratio, .size: throw Problem(.bodyTooLarge, "The unpacked body is too large.")
                }
            }
        }
    }

    func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(packed: packed.makeAsyncIterator(), inflater: GzipInflater(limits: limits))
    }
}
