/// The key of the store's format version, which is written first into a new store and read at each opening. The value,
/// in an envelope, has 4 bytes, big-endian.
///
///     byte 0      0: the store itself
///     byte 1      0: its version
package enum StoreVersionKey {
    package static let encoded: [UInt8] = [0, 0]
}
