internal import Cryptography

// Layout, version 1:
//
//   0  u8    format version (1)
//   1  u32   key, little-endian
//   5  12 B  nonce, random
//  17  the packet, encrypted (AES-256-GCM)
//   …  16 B  tag, which also covers bytes 0 ..< 5 and the name of the cluster
//
// With random nonces, a key is safe for 2³² datagrams. Ten nodes take about two years for that, a thousand about a
// week.

/// Encrypts packets into datagrams and decrypts them. A datagram that opens was sent by a node with a key of this
/// cluster. It may be a replay, which does no harm, since newer information always has higher numbers.
enum SealedDatagram {
    static let formatVersion: UInt8 = 1
    static let overheadBytes = 33
    static let bytesMax = 1400

    enum Problem: Error, Hashable {
        case tooLong
        case truncated
        case unknownVersion
        case unknownKey
        case notAuthentic
    }

    static func seal(_ packet: [UInt8], with key: GossipKey, cluster: [UInt8]) -> [UInt8] {
        let header = unsafe [formatVersion] + withUnsafeBytes(of: key.id.littleEndian) { unsafe Array($0) }
        let nonce = (0..<SealingKey.nonceByteCount).map { _ in UInt8.random(in: 0...255) }
        return header + nonce + key.secret.seal(packet, nonce: nonce, label: header + cluster)
    }

    static func open(_ datagram: [UInt8], with keys: GossipKeyRing, cluster: [UInt8]) throws(Problem) -> [UInt8] {
        guard datagram.count <= bytesMax else { throw .tooLong }
        guard datagram.count >= overheadBytes else { throw .truncated }
        guard datagram[0] == formatVersion else { throw .unknownVersion }
        let id = datagram[1..<5].reversed().reduce(UInt32(0)) { $0 << 8 | UInt32($1) }
        guard let key = keys[id] else { throw .unknownKey }
        let (nonce, sealed) = (datagram[5..<17], datagram[17...])
        guard let packet = key.secret.open(sealed, nonce: Array(nonce), label: datagram[..<5] + cluster) else {
            throw .notAuthentic
        }
        return packet
    }
}
