import Documentation
import Foundation
import Testing

/// The documents of this repository, as a node serves them.
@Suite struct ManualTests {
    private static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
    private let manual = Manual.embedded

    @Test("Every page except the internals is in the table of contents, and every file is embedded unchanged")
    func complete() throws {
        let paths = try FileManager.default.subpathsOfDirectory(atPath: Self.root.path + "/docs")
            .filter {
                $0.contains(".") && !$0.contains(/^(ARCHITECTURE|architecture|decisions|internals|site|walkthrough)/)
            }
            .map { "docs/\($0)" }
        #expect(paths.count > 40)
        let embedded = manual.files.keys.filter { $0.hasPrefix("docs/") && !$0.hasPrefix("docs/site/") }
        #expect(Set(embedded).symmetricDifference(paths) == [])
        let pages = paths.filter { $0.hasSuffix(".md") && !$0.hasSuffix("/README.md") }
        #expect(Set(manual.parts.flatMap(\.pages).map(\.file.path)).symmetricDifference(pages) == [])
        for file in ManualFile.embedded {
            let bytes = try Data(contentsOf: Self.root.appending(path: file.path))
            #expect(Data(file.bytes) == bytes, "\(file.path)")
        }
    }

    @Test("The pages have no construct that the renderer does not know")
    func constructs() {
        let problems = manual.files.values.filter(\.isPage).flatMap { file in
            MarkdownPage(file.text).problems.map { "\(file.path):\($0.line): \($0.text)" }
        }
        #expect(problems == [])
    }

    @Test("Every link of every page leads to a page, to a section that is there, or to a file")
    func links() throws {
        var linkCount = 0
        let pages = manual.files.values.filter(\.isPage)
        for (address, html) in pages.map({ ($0.address, manual.html(of: $0)) }) + [("", manual.welcome())] {
            for match in html.matches(of: /<(?:a|img|form) [^>]*(?:href|src|action)="([^"]*)"/)
            where !match.1.hasPrefix("http") && !["#text", "#pages"].contains(match.1) {
                linkCount += 1
                #expect(isServed(String(match.1), from: address), "\(address): \(match.1)")
            }
        }
        #expect(linkCount > 1000)
        // A link to a file that isn't served is shown as that file's path, which must exist.
        for file in pages {
            for target in targets(in: MarkdownPage(file.text).blocks) where manual.address(of: target, in: file) == nil
            {
                let path = try #require(file.path(of: target))
                #expect(FileManager.default.fileExists(atPath: "\(Self.root.path)/\(path)"), "\(file.path): \(target)")
            }
        }
    }

    @Test("Every address that release a418e0b5 served, and every redirect, leads to a page or a file")
    func oldAddresses() throws {
        let paths = try text("Tests/Golden/a418e0b5/manual.txt").split(separator: "\n")
        #expect(paths.count > 100)
        let redirected = try text("docs/site/redirects.txt").matches(of: /\n([^#\s]+)/).map { "docs/\($0.1)" }
        for path in paths.map(String.init) + redirected {
            for address in [path, path.replacing(/(README)?\.md$/, with: ""), path.replacing("/README.md", with: "")] {
                #expect(isServed(address), "\(address)")
            }
        }
    }

    @Test("Links from the dashboard and from alerts lead to sections that exist")
    func incomingLinks() throws {
        let folder = "Sources/Services/Dashboard"
        let paths = try FileManager.default.subpathsOfDirectory(atPath: "\(Self.root.path)/\(folder)")
            .filter { $0.hasSuffix(".swift") }.map { "\(folder)/\($0)" }
        var linkCount = 0
        for path in paths + ["deploy/prometheus/alerts.yaml"] {
            for match in try text(path).matches(of: /(?:"\/docs|docs \}\})(\/[\w\/#.-]*)/) {
                linkCount += 1
                #expect(isServed("docs\(match.1)"), "\(path): \(match.1)")
            }
        }
        #expect(linkCount > 20)
    }

    private func text(_ path: String) throws -> String {
        try String(contentsOf: Self.root.appending(path: path), encoding: .utf8)
    }

    private static let anchors = Manual.embedded.files.filter(\.value.isPage).mapValues {
        MarkdownPage($0.text).headings.map(\.anchor)
    }

    /// Follows a link and at most one redirect, which keeps the link's anchor.
    private func isServed(_ link: String, from origin: String = "", mayRedirect: Bool = true) -> Bool {
        let address = resolve(link.prefix { $0 != "#" }, from: origin)
        let anchor = link.drop { $0 != "#" }
        return switch manual.resource(at: address, acceptsHTML: true) {
        case .page(let file)?: anchor.isEmpty || Self.anchors[file.path]!.contains(String(anchor.dropFirst()))
        case .file?, .search?: anchor.isEmpty
        case .redirect(let target)?: mayRedirect && isServed(target + anchor, from: address, mayRedirect: false)
        case nil: false
        }
    }

    /// As browsers do it.
    private func resolve(_ link: Substring, from address: String) -> String {
        guard !link.isEmpty else { return address }
        let url = URL(string: String(link), relativeTo: URL(string: "http://a/\(address)"))!
        return String(url.absoluteURL.path(percentEncoded: false).dropFirst())
    }

    private func targets(in blocks: [MarkdownBlock]) -> [String] {
        blocks.flatMap { block -> [String] in
            switch block {
            case .heading(_, let content), .paragraph(let content): targets(in: content)
            case .code: []
            case .quote(let blocks): targets(in: blocks)
            case .list(_, _, let items): items.flatMap { targets(in: $0) }
            case .table(let header, _, let rows): (header + rows.joined()).flatMap { targets(in: $0) }
            }
        }
    }

    private func targets(in content: [MarkdownInline]) -> [String] {
        content.flatMap { inline -> [String] in
            switch inline {
            case .text, .code: []
            case .emphasis(let content), .strong(let content): targets(in: content)
            case .link(let target, let content): [target] + targets(in: content)
            case .image(let target, _): [target]
            }
        }
    }

    @Test("Pages have short addresses, folders a slash, and sources the names that they have in the repository")
    func addresses() throws {
        func path(_ address: String, acceptsHTML: Bool = true) -> String? {
            switch manual.resource(at: address, acceptsHTML: acceptsHTML) {
            case .page(let file)?: "page \(file.path)"
            case .file(let file)?: "file \(file.path)"
            case .redirect(let address)?: "moved to \(address)"
            case .search?: "search"
            case nil: nil
            }
        }
        #expect(path("docs") == "moved to docs/")
        #expect(path("docs/") == "page docs/README.md")
        #expect(path("docs/README.md") == "file docs/README.md")
        #expect(path("docs/search") == "search")
        #expect(path("docs/reference/errors") == "page docs/reference/errors.md")
        #expect(path("docs/reference/errors.md") == "file docs/reference/errors.md")
        #expect(path("docs/errors") == "moved to reference/errors")
        #expect(path("docs/errors", acceptsHTML: false) == "file docs/reference/errors.md")
        #expect(path("docs/errors.md") == "file docs/reference/errors.md")
        #expect(path("docs/guides/bans", acceptsHTML: false) == "moved to ../run/moderation")
        #expect(path("docs/data") == "moved to data/")
        #expect(path("docs/ARCHITECTURE") == "moved to ./#internals")
        #expect(path("docs/decisions/README.md") == "moved to ../#internals")
        #expect(path("docs/openapi.yaml") == "file docs/openapi.yaml")
        #expect(path("docs/source/cluster/") == "page cluster/README.md")
        for address in ["docs/nothing", "docs/errors/", "docs/../README.md", "docs//", "README.md", "docs/source/"] {
            #expect(path(address) == nil, "\(address)")
        }
    }

    @Test("A page needs no script, loads nothing but pictures, and its policy allows the style that it has")
    func policy() throws {
        let page = manual.html(of: try #require(manual.files["docs/run/dashboard.md"]))
        #expect(!page.contains("<script"))
        #expect(!page.contains(" style="))
        #expect(page.matches(of: /src="([^"]*)"/).allSatisfy { $0.1.hasPrefix("../") })
        #expect(Manual.policy.contains(/style-src 'sha256-[A-Za-z0-9+\/]{43}='/))
    }

    @Test("The table of contents gives parts and order, and a link to a file that isn't served names its path")
    func small() {
        let contents = "# All\n\n## Z\n\n- [Two](sub/b.md): [a](a.md)\n- [One `x`](a.md)\n\n## Y\n\n- [C](c.md)"
        let one = ManualFile(path: "docs/a.md", text: "# One\n\n[b](sub/b.md#c) [out](../LICENSE)")
        let two = ManualFile(path: "docs/sub/b.md", text: "# Two\n\n## C\n\n[a](../a.md)")
        let manual = Manual([ManualFile(path: "docs/README.md", text: contents), one, two])
        #expect(manual.parts.map { [$0.title] + $0.pages.map(\.title) } == [["Z", "Two", "One x"]])
        let page = manual.html(of: one)
        #expect(page.contains(#"<a href="sub/b#c">b</a> out (<code>LICENSE</code> in the repository)"#))
        #expect(page.contains(#"<a href="a" aria-current="page">One x</a>"#))
        #expect(manual.html(of: two).contains(#"<a href="../a">a</a>"#))
        #expect(manual.html(of: two).contains(#"<form role="search" action="../search">"#))
    }
}
