import Testing

import PageParts

@Suite struct HTMLTests {
    @Test(
        "A text stays text, whatever stands in it",
        arguments: [
            "<script>", "\" onload=x", "' onload=x", "&lt;", "a\u{22}\u{301} onmouseover=x", "\u{3C}\u{338}img>",
        ])
    func escaping(text: String) {
        let page: HTML = "<b title=\"\(text)\">\(text)</b>"
        let inner = page.text.utf8.dropFirst("<b title=\"".utf8.count)
        // A browser sees the bytes: only ours may end the attribute or begin a tag.
        #expect(inner.count { $0 == UInt8(ascii: "\"") } == 1)
        #expect(inner.count { $0 == UInt8(ascii: "<") } == 1)
        #expect(!page.text.utf8.contains(UInt8(ascii: "'")))
    }

    @Test("Pieces are put together as they are")
    func pieces() {
        let rows: [HTML] = ["a&b", "c"].map { "<li>\($0)</li>" }
        let missing: HTML? = nil
        let list: HTML = "<ul>\(rows)\(missing)</ul>\(3)"
        #expect(list.text == "<ul><li>a&amp;b</li><li>c</li></ul>3")
    }

    @Test("An element is found by its whole id, and text can't imitate one")
    func elements() {
        let imitation = "id=\"other\""
        let page: HTML = "<p id=\"note\">\(imitation)</p> id="
        #expect(page.hasElement(id: "note"))
        #expect(!page.hasElement(id: "not"))
        #expect(!page.hasElement(id: "other"))
    }

    @Test("Fields of a form are read as browsers write them")
    func forms() {
        let form = Form("user=a%26b+c%C3%A9&empty=&x&user=second&bad=%zz")
        #expect(form["user"] == "a&b cé")
        #expect(form["empty"] == nil && form["x"] == nil && form["nothing"] == nil)
        #expect(form["bad"] == "%zz")
        let odd = "/?&=+%\"é\u{202E}"
        #expect(Form.decoded(Form.encoded(odd)) == odd)
    }
}
