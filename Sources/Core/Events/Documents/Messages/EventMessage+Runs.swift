import Cryptography
import Formats
import Leaderboards
package import ShardModel

extension EventMessage {
    /// The members of `data` in a request for a verdict. `dataByteCountMax` doesn't apply to it.
    package static func data(of run: Run, on leaderboard: String, attachment: [UInt8]) -> String {
        var writer = JSONWriter()
        writer.object { $0.members(of: run, on: leaderboard) }
        let members = String(decoding: writer.text.utf8.dropFirst().dropLast(), as: UTF8.self)
        return attachment.isEmpty ? members : "\(members),\"attachment\":\"\(base64(attachment))\""
    }
}
