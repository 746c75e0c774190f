import Cryptography
import HostProcess
import NodeSettings
package import Sockets

extension GossipKeyRing {
    /// Reads one key per line: its number and its secret. The first key is used for sending.
    package static func read(_ path: String) throws -> GossipKeyRing {
        let text: String
        do { text = try TextFile.read(path) } catch { throw StartError("cluster-keys: \(error)") }
        var keys: [GossipKey] = []
        for (index, line) in text.split(whereSeparator: \.isNewline).enumerated() {
            let parts = line.split(separator: " ")
            guard parts.count == 2, let id = UInt32(parts[0]),
                let secret = [UInt8](hexadecimal: parts[1].lowercased().utf8),
                let key = GossipKey(id: id, secret: secret)
            else {
                throw StartError("cluster-keys: line \(index + 1) of \(path) is not a number and 64 hexadecimal digits")
            }
            keys.append(key)
        }
        guard let first = keys.first, let ring = GossipKeyRing(keys, sendingBy: first.id) else {
            throw StartError("cluster-keys: \(path) has no key, more than 8 keys, or two keys with the same number")
        }
        return ring
    }
}
