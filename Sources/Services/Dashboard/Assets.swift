import Codecs
import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import PageParts
import UseCases

/// Serves the style sheet, scripts and images.
enum Assets {
    private static let compressed: [String: ByteBuffer] = PageFile.names.reduce(into: [:]) { files, name in
        files[name] = PageFile.text(of: name).map { ByteBuffer(string: $0).gzipped(level: 6) }
    }

    static func response(to request: Request, path: [String]) throws -> Response {
        guard path.count == 3, let text = PageFile.text(of: path[2]) else { throw AdminProblem.notFound }
        let isCurrent = "/assets/\(path[1])" == PageFile.path
        var headers: HTTPFields = [
            .contentType: PageFile.contentType(of: path[2]), .xContentTypeOptions: "nosniff", .vary: "Accept-Encoding",
            .cacheControl: isCurrent ? "public, max-age=31536000, immutable" : "no-store",
        ]
        // Browsers send no weights, so a client that does gets the plain file.
        let encodings = (request.headers[.acceptEncoding] ?? "").filter { $0 != " " }.split(separator: ",")
        let gzip = encodings.contains("gzip") ? compressed[path[2]] : nil
        if gzip != nil { headers[.contentEncoding] = "gzip" }
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: gzip ?? ByteBuffer(string: text)))
    }
}
