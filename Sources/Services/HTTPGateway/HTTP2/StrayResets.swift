import NIOCore

/// Finds resets of streams that the client never opened.
///
/// nghttpx sends one when a `GOAWAY` overtakes a request that it has queued. libnghttp2 would end the connection for
/// that, with the requests of all other players, and has no option to tolerate it.
struct StrayResets {
    private enum FrameType: UInt8 {
        case headers = 1
        case reset = 3
        /// Receivers must ignore it.
        case unassigned = 0xFF
    }

    private static let headerByteCount = 9
    private static let typeOffset = 3
    private static let prefaceByteCount = 24

    /// The bytes before the next frame's header.
    private var gap = prefaceByteCount
    /// As much of that header as has arrived.
    private var header: (bits: UInt128, byteCount: Int) = (0, 0)
    private var lastStream: UInt32 = 0

    /// Must see all input. If `hides` is true, it changes the type of each stray reset whose header isn't split between
    /// two reads, and returns their number.
    mutating func scan(_ bytes: inout ByteBuffer, hides: Bool) -> Int {
        var (index, hiddenCount) = (bytes.readerIndex + gap, 0)
        while let byte: UInt8 = bytes.getInteger(at: index) {
            index += 1
            header = (header.bits << 8 | UInt128(byte), header.byteCount + 1)
            guard header.byteCount == Self.headerByteCount else { continue }
            let type = FrameType(rawValue: UInt8(truncatingIfNeeded: header.bits >> 40))
            let stream = UInt32(header.bits & 0x7FFF_FFFF)
            let start = index - Self.headerByteCount
            if type == .headers { lastStream = max(lastStream, stream) }
            if hides, type == .reset, stream > lastStream, start >= bytes.readerIndex {
                bytes.setInteger(FrameType.unassigned.rawValue, at: start + Self.typeOffset)
                hiddenCount += 1
            }
            index += Int(header.bits >> 48)
            header = (0, 0)
        }
        gap = index - bytes.writerIndex
        return hiddenCount
    }
}
