private let activeTags = Keywords(
    "script iframe frame frameset object embed applet svg math body html style meta textarea marquee isindex template "
        + "noscript noembed plaintext xml")
/// Tags that do nothing without an attribute. Some players are called <Link>.
private let loadingTags = Keywords(
    "img image link base form input button video audio source track select option details head keygen")
private let formattingTags = Keywords(
    "a b i u s p br hr div span font center h1 h2 h3 h4 h5 h6 table tr td ul ol li pre code em strong big small blink")
private let declarations = Keywords("<!-- <!doctype <!entity <![cdata[ <?xml <?php <?=")
private let handlers = Keywords(
    "onabort onanimation onauxclick onbefore onbegin onblur oncanplay onchange onclick onclose oncontextmenu oncopy oncut "
        + "ondblclick ondrag ondrop onend onerror onfocus onhashchange oninput oninvalid onkey onload onmessage onmouse "
        + "onpage onpaste onplay onpointer onpopstate onprogress onrepeat onreset onresize onscroll onsearch onseek "
        + "onselect onshow onstart onsubmit ontoggle ontouch ontransition onunload onwheel")
private let schemes = Keywords("javascript: vbscript: livescript:")
private let documentData = Keywords("data:text/html data:image/svg data:application/xhtml data:text/xml")

extension Probe {
    static let markup = [
        Probe(.activeMarkup, startingWith: ["<"]) { $0.has("<", $1) && $0.isActiveMarkup($1) },
        Probe(.eventHandler, handlers) { $0.isEventHandler($1, $2) },
        Probe(.scriptAddress, schemes) { $0.isScriptAddress($1, $2) },
        Probe(.scriptAddress, documentData) { text, start, _ in text.isBoundary(start) },
        Probe(.formattingMarkup, startingWith: ["<"]) { $0.has("<", $1) && $0.isFormattingMarkup($1) },
    ]
}

extension TextScan {
    /// Matches a tag that loads or executes something. Tags that HTML doesn't know are allowed: players put their clan
    /// in angle brackets.
    func isActiveMarkup(_ index: Int) -> Bool {
        if declarations.end(in: self, at: index) != nil { return true }
        let name = has("/", index + 1) ? index + 2 : index + 1
        if let end = activeTags.wordEnd(in: self, at: name) { return endsTagName(end) }
        return loadingTags.wordEnd(in: self, at: name).map(hasAttribute) ?? false
    }

    /// Matches `<b>`, `</i>`, `<font color=…`.
    func isFormattingMarkup(_ index: Int) -> Bool {
        let name = has("/", index + 1) ? index + 2 : index + 1
        guard let end = formattingTags.wordEnd(in: self, at: name) else { return false }
        if has(">", end) || has("/", end) && has(">", end + 1) { return true }
        // "a <b and c" isn't a tag.
        return hasAttribute(end)
    }

    private func hasAttribute(_ index: Int) -> Bool {
        guard byte(index).isBlank || has("/", index) else { return false }
        let attribute = skipBlanks(has("/", index) ? index + 1 : index)
        let end = skipWord(attribute)
        return end > attribute && has("=", skipBlanks(end))
    }

    private func endsTagName(_ index: Int) -> Bool {
        // A tag at the end of the text counts too: the rest of the page completes it.
        index == bytes.count || byte(index).isBlank || has(">", index) || has("/", index)
    }

    /// Matches the name of a known handler and `=` where an attribute can begin.
    func isEventHandler(_ start: Int, _ end: Int) -> Bool {
        let before = byte(start - 1)
        guard before.isBlank || before.isQuote || before == UInt8(ascii: "/") || before < 0x20 else { return false }
        return has("=", skipBlanks(skipWord(end)))
    }

    /// Matches `javascript:` without a space after it: "javascript: the good parts" is a book.
    func isScriptAddress(_ start: Int, _ end: Int) -> Bool {
        isBoundary(start) && end < bytes.count && !byte(end).isBlank
    }
}
