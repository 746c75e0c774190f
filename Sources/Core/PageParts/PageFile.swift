import CPages
import Cryptography
import Leaderboards

/// The style sheet, scripts and pictures of the dashboard, inside the program.
package enum PageFile {
    private static let sources: [String: String] = Dictionary(
        uniqueKeysWithValues: (0..<page_asset_count()).map { index in
            let asset = page_asset_at(index).pointee
            return (String(cString: asset.name), String(cString: asset.text))
        })

    private static let texts: [String: String] = {
        var files = sources
        // Bundled, so that a page needs only one script to recover.
        let reconnect = files.removeValue(forKey: "reconnect.js")!
        for name in ["board.js", "live.js", "wait.js"] { files[name] = reconnect + files[name]! }
        // Public pages must stay below 15 kB, so they omit the sections that are marked as the dashboard's.
        let heading = "/* ---------- "
        let sections: [Substring] = files["laurel.css"]!.split(separator: heading)
        files["public.css"] = sections.filter { !$0.hasPrefix("Dashboard only.") }.joined(separator: heading)
        return files.reduce(into: [:]) { $0[$1.key] = sent($1.value, isStyle: $1.key.hasSuffix(".css")) }
    }()

    package static var names: [String] { texts.keys.sorted() }

    /// Without indentation and comments, which no browser reads.
    private static func sent(_ text: String, isStyle: Bool) -> String {
        let text = isStyle ? text.replacing(/\/\*(?s:.*?)\*\//, with: "") : text
        return text.split(separator: "\n").map { $0.drop { $0 == " " } }
            .filter { !$0.isEmpty && !$0.hasPrefix("//") }.joined(separator: "\n") + "\n"
    }

    package static func text(of name: String) -> String? { texts[name] }

    /// Below which path they are. It changes with their content, so browsers may keep them.
    package static let path: String = {
        let content = texts.sorted { $0.key < $1.key }.map { $0.key + $0.value }.joined()
        return "/assets/" + SHA256.digest(of: content.utf8).bytes.prefix(6).hexadecimal
    }()

    package static func contentType(of name: String) -> String {
        switch name.split(separator: ".").last {
        case "css": "text/css; charset=utf-8"
        case "js": "text/javascript; charset=utf-8"
        default: "image/svg+xml"
        }
    }
}
