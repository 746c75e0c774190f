import Formats
import PageParts

/// The `video` of a run's metadata. A player chose it, so it is a link only if its host is unambiguous and can be shown.
struct VideoLink {
    let address: String
    let host: String

    init?(metadata: [UInt8]) {
        let json = metadata.withUnsafeBytes { try? JSONValue($0) }
        guard case .string(let text)? = json?["video"], text.hasPrefix("https://"),
            text.utf8.allSatisfy({ 0x21...0x7E ~= $0 })
        else { return nil }
        address = text
        host = text.trimmingPrefix("https://").prefix { !"/?#".contains($0) }.lowercased()
        // This excludes credentials, ports, escapes and IP addresses.
        let labels = host.split(separator: ".")
        guard host.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "." || $0 == "-" }), labels.count > 1,
            labels.last?.first?.isLetter == true
        else { return nil }
    }

    var html: HTML { "<a href=\"\(address)\" target=\"_blank\" rel=\"noopener noreferrer\">Video on \(host)</a>" }
}
