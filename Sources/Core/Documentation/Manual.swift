/// The manual as a site: which file each address serves, and where the links of a page lead.
///
/// All links and redirects are relative, so they work behind a proxy that serves the node below a path prefix.
package struct Manual: Sendable {
    package static let embedded = Manual(ManualFile.embedded)
    package static let searchAddress = "docs/search"
    package static let htmlType = "text/html; charset=utf-8"

    /// Files by their path in the repository.
    package let files: [String: ManualFile]
    /// The table of contents: each heading of `docs/README.md`, with the pages that are listed below it.
    package let parts: [Part]
    private let byAddress: [String: ManualFile]
    private let redirects: [(from: String, to: String)]

    package struct Part: Sendable {
        package var title: String
        package var pages: [(file: ManualFile, title: String)] = []
    }

    package init(_ list: [ManualFile]) {
        files = Dictionary(uniqueKeysWithValues: list.map { ($0.path, $0) })
        byAddress = Dictionary(uniqueKeysWithValues: list.map { ($0.address, $0) })
        parts = Self.parts(of: files)
        redirects = (files["docs/site/redirects.txt"]?.text ?? "").split(separator: "\n").compactMap { line in
            let columns = line.split(separator: " ")
            return line.hasPrefix("#") || columns.count != 2 ? nil : ("docs/\(columns[0])", "docs/\(columns[1])")
        }
    }

    private static func parts(of files: [String: ManualFile]) -> [Part] {
        guard let contents = files["docs/README.md"] else { return [] }
        var parts: [Part] = []
        for block in MarkdownPage(contents.text).blocks {
            if case .heading = block { parts.append(Part(title: block.plainText)) }
            guard case .list(_, _, let items) = block, !parts.isEmpty else { continue }
            for case .paragraph(let line)? in items.map(\.first) {
                guard case .link(let target, _)? = line.first, let path = contents.path(of: target),
                    let file = files[path], file.isPage
                else { continue }
                parts[parts.count - 1].pages.append((file, line[0].plainText))
            }
        }
        return parts.filter { !$0.pages.isEmpty }
    }

    // MARK: Addresses

    package enum Resource: Sendable {
        /// A page to render as HTML.
        case page(ManualFile)
        /// A file to send unchanged.
        case file(ManualFile)
        /// The target is relative to the requested address.
        case redirect(to: String)
        case search
    }

    /// - Parameter address: the URL path without its leading slash
    package func resource(at address: String, acceptsHTML: Bool) -> Resource? {
        if address == Self.searchAddress { return .search }
        let name = ManualFile.address(of: address)
        let isSource = name != address
        if let file = byAddress[name], file.isPage || !isSource {
            return file.isPage && acceptsHTML && !isSource ? .page(file) : .file(file)
        }
        let redirect = redirects.first {
            $0.from == name || $0.from == "\(name)/" || $0.from.hasSuffix("*") && name.hasPrefix($0.from.dropLast())
        }
        guard let target = redirect?.to ?? byAddress["\(address)/"]?.address else { return nil }
        // Programs fetch Markdown sources and the URLs in error responses, and may not follow redirects.
        let isForProgram = isSource || !acceptsHTML && ["docs/errors", "docs/admin-api"].contains(name)
        if isForProgram, let file = byAddress[target] { return .file(file) }
        return .redirect(to: Self.relativeAddress(from: address, to: target))
    }

    /// The URL for a link in a file, relative to that file's address. Nil if its target isn't served.
    package func address(of link: String, in file: ManualFile) -> String? {
        if link.hasPrefix("#") || link.hasPrefix("https://") || link.hasPrefix("http://") { return link }
        guard let path = file.path(of: link), let target = files[path] ?? files["\(path)/README.md"] else { return nil }
        return Self.relativeAddress(from: file.address, to: target.address) + link.drop { $0 != "#" }
    }

    static func relativeAddress(from: String, to: String) -> String {
        var from = from.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        var to = to.split(separator: "/", omittingEmptySubsequences: false)[...]
        while to.count > 1, let first = from.first, first == to.first {
            from.removeFirst()
            to.removeFirst()
        }
        let address = String(repeating: "../", count: from.count) + to.joined(separator: "/")
        return address.isEmpty || address.hasPrefix("#") ? "./\(address)" : address
    }
}
