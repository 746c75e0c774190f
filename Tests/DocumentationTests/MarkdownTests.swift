import Documentation
import Testing

/// What each construct becomes: as GitHub shows it, since the documents are read there as well.
@Suite struct MarkdownTests {
    struct Case: CustomTestStringConvertible, Sendable {
        var testDescription: String
        var source: String
        var html: String

        init(_ title: String, _ source: String, _ html: String) {
            (testDescription, self.source, self.html) = (title, source, html)
        }
    }

    private static func html(_ source: String) -> String {
        MarkdownPage(source).html { $0.hasPrefix("nowhere") ? nil : $0 }
    }

    private static let texts: [Case] = [
        Case("lines of a paragraph", "one\n  two\n\nthree", "<p>one\ntwo</p>\n<p>three</p>"),
        Case("code", "a `b*c*` `` `d` ``", "<p>a <code>b*c*</code> <code>`d`</code></p>"),
        Case("emphasis", "*a b* **c** 2 * 3 * 4", "<p><em>a b</em> <strong>c</strong> 2 * 3 * 4</p>"),
        Case(
            "emphasis within emphasis", "**a *b***, *c **d***",
            "<p><strong>a <em>b</em></strong>, <em>c <strong>d</strong></em></p>"),
        Case("emphasis over code with a star in it", "*a `*` b*", "<p><em>a <code>*</code> b</em></p>"),
        Case("a star without a partner", "f(*args) and * b", "<p>f(*args) and * b</p>"),
        Case("names with underscores", "read_file, _x", "<p>read_file, _x</p>"),
        Case("a link", "[a `b`](c.md#d)", #"<p><a href="c.md#d">a <code>b</code></a></p>"#),
        Case("a link over two lines", "[a\nb](c)", "<p><a href=\"c\">a\nb</a></p>"),
        Case("brackets in a link", "[a [b]](c)", #"<p><a href="c">a [b]</a></p>"#),
        Case("a link that leads nowhere", "[a *b*](nowhere)", "<p>a <em>b</em></p>"),
        Case("brackets alone", "a[0] and [b]", "<p>a[0] and [b]</p>"),
        Case("a picture", "![a \"b\"](c.svg)", #"<p><img src="c.svg" alt="a &quot;b&quot;" loading="lazy"></p>"#),
        Case("escaped characters", #"\*a\* \[b\](c) d\e"#, #"<p>*a* [b](c) d\e</p>"#),
        Case(
            "what HTML would take for its own", "a < b & \"c\" `<d>`",
            "<p>a &lt; b &amp; &quot;c&quot; <code>&lt;d&gt;</code></p>"),
    ]

    private static let blocks: [Case] = [
        Case(
            "code in a fence", "```sh\na <b>\n\n  c\n```\nd",
            "<pre tabindex=\"0\"><code class=\"sh\">a &lt;b&gt;\n\n  c\n</code></pre>\n<p>d</p>"),
        Case(
            "indented code", "a\n\n    b\n\n      c\n\nd",
            "<p>a</p>\n<pre tabindex=\"0\"><code>b\n\n  c\n</code></pre>\n<p>d</p>"),
        Case("a tight list", "a:\n- b\n  c\n- d", "<p>a:</p>\n<ul>\n<li>b\nc\n</li>\n<li>d\n</li>\n</ul>"),
        Case("a loose list", "- a\n\n- b", "<ul>\n<li><p>a</p>\n</li>\n<li><p>b</p>\n</li>\n</ul>"),
        Case(
            "a list in a list", "1. a\n   - b\n   - c\n2. d",
            "<ol>\n<li>a\n<ul>\n<li>b\n</li>\n<li>c\n</li>\n</ul>\n</li>\n<li>d\n</li>\n</ol>"),
        Case(
            "code in a list", "- a\n\n  ```\n  b\n  ```",
            "<ul>\n<li><p>a</p>\n<pre tabindex=\"0\"><code>b\n</code></pre>\n</li>\n</ul>"),
        Case("a list that begins at 3", "3. a", "<ol start=\"3\">\n<li>a\n</li>\n</ol>"),
        Case("a number at the beginning of a line", "in March\n2026. It", "<p>in March\n2026. It</p>"),
        Case("a quote", "> **a**\n> b", "<blockquote>\n<p><strong>a</strong>\nb</p>\n</blockquote>"),
        Case(
            "a table", "| a | b |\n|---|--:|\n| `c\\|d` | |",
            "<div class=\"table\" tabindex=\"0\"><table>\n<thead><tr><th>a</th><th class=\"right\">b</th></tr>\n</thead>\n<tbody>\n"
                + "<tr><td><code>c|d</code></td><td class=\"right\"></td></tr>\n</tbody>\n</table></div>"),
    ]

    @Test("Each construct becomes the HTML that it stands for, and no problem", arguments: texts + blocks)
    func construct(_ example: Case) {
        #expect(Self.html(example.source) == example.html + "\n")
        #expect(MarkdownPage(example.source).problems == [])
    }

    @Test("Headings have the anchors that GitHub gives them, and each another one")
    func anchors() {
        let page = MarkdownPage("# The `a` & *b*: 2\n## Don't_x [ÄB](c)\n### x\n#### x\n#no heading")
        #expect(page.title == "The a & b: 2")
        #expect(page.headings.map(\.anchor) == ["the-a--b-2", "dont_x-äb", "x", "x-1"])
        #expect(Self.html("## x").hasPrefix("<h2 id=\"x\">x <a class=\"here\" href=\"#x\""))
    }

    @Test(
        "What GitHub would show in another way is a problem, with its line",
        arguments: [
            "a <b>c</b>", "<a id=\"b\"></a>", "<https://a.example>", "see https://a.example", "a _b_", "a &mdash; b",
            "[a][b]",
            "[a]: b", "[a](b \"c\")", "a  \nb", "a\\\nb", "a `b", "A\n---", "A\n===", "```\na", "```mermaid\na\n```",
            "| a |\n| b |", "| a | b |\n|---|\n",
            "| a |\n|---|\n| b | c |", "| a |\n|---|\nb", "> a\nb",
        ])
    func problems(source: String) {
        let problems = MarkdownPage("# Title\n\n" + source).problems
        #expect(!problems.isEmpty)
        #expect(problems.allSatisfy { $0.line >= 3 })
    }

    @Test("Any text at all becomes something, and nothing in it becomes HTML of its own")
    func anything() {
        var state: UInt64 = 7
        let pieces = [
            "*", "**", "`", "``", "[", "]", "](", ")", "!", "\\", "|", "- ", "1. ", "> ", "#", " ", "\n", "    ", "a",
            "<script>", "\"", "```", "|-|",
        ]
        for _ in 0..<3000 {
            var source = ""
            for _ in 0..<20 {
                state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                source += pieces[Int(state >> 33) % pieces.count]
            }
            let html = Self.html(source)
            #expect(!html.contains("<script"), "\(source)")
            #expect(html.count { $0 == "<" } == html.count { $0 == ">" }, "\(source)")
        }
    }
}
