import CDocuments
import Markdown

/// A file of the documentation.
package struct ManualFile: Sendable {
    /// The heading under which the list of pages has it; empty if only pages lead there.
    package let group: String
    /// Where it lies in the repository, such as `docs/reference/errors.md`.
    package let path: String
    private let read: @Sendable () -> [UInt8]

    package init(group: String = "", path: String, text: @escaping @Sendable () -> String) {
        self.init(group: group, path: path) { Array(text().utf8) }
    }

    private init(group: String, path: String, read: @escaping @Sendable () -> [UInt8]) {
        self.group = group
        self.path = path
        self.read = read
    }

    /// All that is in the program, in the order of the list of pages.
    package static var embedded: [ManualFile] {
        (0..<embedded_document_count()).map { index in
            let document = embedded_document_at(index).pointee
            return ManualFile(group: String(cString: document.group), path: String(cString: document.path)) {
                let document = embedded_document_at(index).pointee
                if document.size == 0 { return Array(String(cString: document.content).utf8) }
                return Array(UnsafeRawBufferPointer(start: document.content, count: document.size))
            }
        }
    }

    package var bytes: [UInt8] { read() }

    package var text: String { String(decoding: bytes, as: UTF8.self) }

    package var isPage: Bool { path.hasSuffix(".md") }

    /// Where the node serves it, without the slash in front. Pages have no ending there, and a folder's `README.md` has the folder's
    /// address, so that links between them stay short and as they are in the files.
    package var address: String {
        var address = path.hasPrefix("docs/") ? path : "docs/source/\(path)"
        guard isPage else { return address }
        address.removeLast(3)
        return address.hasSuffix("/README") ? String(address.dropLast(6)) : address
    }

    /// The folder's path, with a slash at its end unless it is empty.
    var folder: Substring {
        path.prefix(upTo: path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex)
    }

    /// The first heading of a page.
    var title: String {
        guard isPage else { return String(path[folder.endIndex...]) }
        return MarkdownPage(String(text.prefix { $0 != "\n" })).title ?? path
    }
}
