private let sensitivePaths = Keywords(
    "/etc/passwd /etc/shadow /etc/hosts /proc/self/ /bin/sh /bin/bash c:\\windows\\ c:/windows/ \\windows\\system32 "
        + "/boot.ini \\boot.ini /win.ini \\win.ini .ssh/id_rsa /.git/ /.aws/ web-inf/web.xml cmd.exe powershell.exe")

extension Probe {
    static let paths = [
        Probe(.pathTraversal, startingWith: [".."]) { $0.isPathTraversal($1) },
        // Whole words only: "/etc/hosts" matches and "/etc/hostsfile" doesn't.
        Probe(.sensitivePath, sensitivePaths) { text, start, end in text.isBoundary(start) && text.isBoundary(end) },
    ]
}

extension TextScan {
    /// Matches `../`, `..\`, `..;/`, `....//`, and `/..` at the end, but not the end of a sentence (`wait.../`) or a
    /// word (`a../`).
    func isPathTraversal(_ index: Int) -> Bool {
        let before = byte(index - 1)
        guard has(".", index), has(".", index + 1), !before.isWord, before != UInt8(ascii: "."), before < 0x80 else {
            return false
        }
        if has("/", index + 2) { return true }
        // A cheering figure, \o/, after two dots.
        if has("\\", index + 2) { return !has("o", index + 3) || !has("/", index + 4) }
        if has(";", index + 2), has("/", index + 3) { return true }
        // A filter that only removes `../` turns it into `../`.
        if has(Array("..//".utf8), index + 2) || has(Array("..\\\\".utf8), index + 2) { return true }
        return index + 2 == bytes.count && (before == UInt8(ascii: "/") || before == UInt8(ascii: "\\"))
    }
}
