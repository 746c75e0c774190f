import Codecs
import Cryptography
import ManualFiles

/// A page of the manual, or a file that pages use.
package struct ManualFile: Sendable {
    /// The path in the repository, such as `docs/reference/errors.md`.
    package let path: String
    /// Gzipped, to keep the program small.
    private let base64: String

    package static let embedded = encodedManualFiles().map { ManualFile(path: $0.key, base64: $0.value) }

    package var bytes: [UInt8] {
        do {
            return try Cryptography.bytes(ofBase64URL: base64)!.gunzipped()
        } catch {
            preconditionFailure("the embedded \(path) is damaged: \(error)")
        }
    }

    package var text: String { String(decoding: bytes, as: UTF8.self) }

    package var isPage: Bool { path.hasSuffix(".md") }

    /// The URL path without its leading slash. Pages have no extension, and a `README.md` has its folder's address.
    package var address: String { Self.address(of: path.hasPrefix("docs/") ? path : "docs/source/\(path)") }

    static func address(of path: String) -> String {
        String(path.dropLast(path.hasSuffix("/README.md") ? 9 : path.hasSuffix(".md") ? 3 : 0))
    }

    /// Markdown is served as plain text, because browsers download `text/markdown` instead of showing it.
    package var contentType: String {
        switch path.split(separator: ".").last {
        case "svg": "image/svg+xml"
        case "mp4": "video/mp4"
        case "yaml": "application/yaml"
        case "json": "application/json"
        case "csv": "text/csv; charset=utf-8"
        default: "text/plain; charset=utf-8"
        }
    }

    /// The repository path that a relative link in this file points to. Nil if it leaves the repository.
    package func path(of link: String) -> String? {
        var steps = path.split(separator: "/").dropLast()
        for step in link.prefix(while: { $0 != "#" }).split(separator: "/") where step != "." {
            if step != ".." { steps.append(step) } else if steps.popLast() == nil { return nil }
        }
        return steps.joined(separator: "/")
    }
}

extension ManualFile {
    package init(path: String, text: String) {
        self.init(path: path, base64: base64URL(Array(text.utf8).gzipped()))
    }
}
