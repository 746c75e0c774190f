import ControlPlane
import Cryptography
import Leaderboards

extension Mail {
    /// The message in the format of RFC 5322, in ASCII. No subject or text can add a header.
    func message(from sender: Mailbox, id: String, at time: Timestamp) -> String {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
        let isPlain = lines.allSatisfy(\.fitsOneLine)
        let name = sender.name.isHeaderText ? "\"\(sender.name)\"" : sender.name.encodedWords
        let subject = subject.split(whereSeparator: \.isNewline).joined(separator: " ")
        let headers = [
            "From: \(sender.name.isEmpty ? sender.address : "\(name) <\(sender.address)>")",
            "To: \(recipient)",
            "Subject: \(subject.isHeaderText ? subject : subject.encodedWords)",
            "Date: \(time.mailDate)",
            "Message-ID: <\(id)@\(sender.domain)>",
            "Auto-Submitted: auto-generated",
            "MIME-Version: 1.0",
            "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: \(isPlain ? "7bit" : "base64")",
        ]
        let body = isPlain ? lines : Array(lines.joined(separator: "\r\n").utf8).chunks(of: 57).map { base64($0) }
        return (headers + [""] + body).map { $0 + "\r\n" }.joined()
    }
}

extension String {
    fileprivate var fitsOneLine: Bool { utf8.count <= 700 && utf8.allSatisfy { (0x20...0x7E).contains($0) } }

    fileprivate var isHeaderText: Bool { fitsOneLine && !contains("=?") && !contains("\"") && !contains("\\") }

    /// RFC 2047: each word has whole code points, and its line at most 76 characters.
    fileprivate var encodedWords: String {
        var words: [[UInt8]] = [[]]
        for scalar in unicodeScalars {
            if words[words.count - 1].count + scalar.utf8.count > 39 { words.append([]) }
            words[words.count - 1] += scalar.utf8
        }
        return words.map { "=?utf-8?B?\(base64($0))?=" }.joined(separator: "\r\n ")
    }
}

extension Timestamp {
    /// `09 Mar 2026 14:05:00 +0000`
    fileprivate var mailDate: String {
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        let fields = description.split(whereSeparator: "-T.Z".contains)
        return "\(fields[2]) \(months[Int(fields[1])! - 1]) \(fields[0]) \(fields[3]) +0000"
    }
}
