/// Laurel's documentation as a site: which address has which file, and where the links of a page lead.
///
/// Everything lies below `docs/`, and all links between pages are relative. So they hold behind a proxy that serves the node
/// below a path of its own, and nothing that a request says ends up in a page.
package struct Manual: Sendable {
    /// The pages that are embedded in the program.
    package static let embedded = Manual(ManualFile.embedded)

    package let files: [ManualFile]
    private let byPath: [String: ManualFile]
    private let byAddress: [String: ManualFile]
    /// Pages with their titles, in the order of the list.
    let contents: [(group: String, pages: [(file: ManualFile, title: String)])]

    package init(_ files: [ManualFile]) {
        var contents: [(group: String, pages: [(file: ManualFile, title: String)])] = []
        for file in files where !file.group.isEmpty {
            if contents.last?.group != file.group { contents.append((file.group, [])) }
            contents[contents.count - 1].pages.append((file, file.title))
        }
        self.contents = contents
        let all = files + Self.overviews(of: files, contents)
        self.files = all
        byPath = Dictionary(all.map { ($0.path, $0) }) { first, _ in first }
        byAddress = Dictionary(all.map { ($0.address, $0) }) { first, _ in first }
    }

    /// Pages that list others: one for all, and one for each folder that has none of its own.
    private static func overviews(
        of files: [ManualFile], _ contents: [(group: String, pages: [(file: ManualFile, title: String)])]
    ) -> [ManualFile] {
        var text = "# Documentation\n\nOf Laurel, a leaderboard server, as it was when this program was built.\n"
        for (group, pages) in contents {
            text += "\n## \(group)\n\n"
            for page in pages { text += "- [\(page.title)](../\(page.file.path))\n" }
        }
        let index = text
        var overviews = [ManualFile(path: "docs/README.md") { index }]
        for (folder, files) in Dictionary(grouping: files, by: \.folder)
        where folder.hasPrefix("docs/") && folder != "docs/"
            && !files.contains(where: { $0.path == "\(folder)README.md" })
        {
            let names = files.map { $0.path[$0.folder.endIndex...] }
            let text = "# \(folder)\n\n" + names.map { "- [\($0)](\($0))\n" }.joined()
            overviews.append(ManualFile(path: "\(folder)README.md") { text })
        }
        return overviews
    }

    // MARK: Addresses

    package enum Place: Sendable {
        /// The node's own address.
        case welcome
        /// A page as HTML, or as the Markdown it is made of.
        case page(ManualFile)
        case file(ManualFile)
        /// It has another address, relative to the one that was asked for.
        case moved(to: String)
    }

    /// - Parameter address: without the slash in front, and without a query
    package func place(at address: String) -> Place? {
        if address.isEmpty { return .welcome }
        if let file = byAddress[address] { return file.isPage ? .page(file) : .file(file) }
        // The source of a page, under the name that it has in the repository.
        if address.hasSuffix(".md"), let file = byAddress[String(address.dropLast(3))] { return .file(file) }
        if address.hasSuffix("/README.md"), let file = byAddress[String(address.dropLast(9))] { return .file(file) }
        guard byAddress["\(address)/"] != nil else { return nil }
        return .moved(to: "\(address.split(separator: "/").last ?? "")/")
    }

    /// The content type for clients that don't accept HTML. The source of a page is plain text, because browsers
    /// download `text/markdown` instead of showing it.
    package static func contentType(of address: String) -> String {
        guard !address.isEmpty else { return "application/json" }
        switch address.split(separator: "/").last?.split(separator: ".").dropFirst().last {
        case "svg": return "image/svg+xml"
        case "mp4": return "video/mp4"
        case "yaml": return "application/yaml"
        case "json": return "application/json"
        case "csv": return "text/csv; charset=utf-8"
        default: return "text/plain; charset=utf-8"
        }
    }

    /// Where a link in a file leads, seen from that file's address. Nil if nowhere.
    package func address(of link: String, in file: ManualFile) -> String? {
        if link.hasPrefix("#") || link.hasPrefix("https://") || link.hasPrefix("http://") { return link }
        let parts = link.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        var steps = file.folder.split(separator: "/")
        for step in parts[0].split(separator: "/") where step != "." {
            if step != ".." { steps.append(step) } else if steps.popLast() == nil { return nil }
        }
        let path = steps.joined(separator: "/")
        guard let target = byPath[path] ?? byPath["\(path)/README.md"] else { return nil }
        let address = Self.relativeAddress(from: file.address, to: target.address)
        return parts.count == 2 ? "\(address)#\(parts[1])" : address
    }

    static func relativeAddress(from: String, to: String) -> String {
        var from = from.split(separator: "/", omittingEmptySubsequences: false).dropLast()
        var to = to.split(separator: "/", omittingEmptySubsequences: false)[...]
        while to.count > 1, let first = from.first, first == to.first {
            from.removeFirst()
            to.removeFirst()
        }
        let address = String(repeating: "../", count: from.count) + to.joined(separator: "/")
        return address.isEmpty ? "./" : address
    }
}
