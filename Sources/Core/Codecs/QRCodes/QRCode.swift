internal import CQREncode

/// A QR code from libqrencode, as an SVG path with one unit per module.
package struct QRCode: Sendable {
    /// Width and height, including the quiet zone.
    package let size: Int
    /// The dark modules, as horizontal strokes of width 1.
    package let path: String

    private static let quietZone = 4

    /// Nil if the text is empty or too long.
    package init?(_ text: String) {
        guard let code = unsafe QRcode_encodeString8bit(text, 0, QR_ECLEVEL_M) else { return nil }
        defer { unsafe QRcode_free(code) }
        let width = unsafe Int(code.pointee.width)
        let modules = unsafe Array(UnsafeBufferPointer(start: code.pointee.data, count: width * width))
        var path = ""
        for row in 0..<width {
            for run in modules[(row * width)...].prefix(width).split(whereSeparator: { $0 & 1 == 0 }) {
                path += "M\(run.startIndex % width + Self.quietZone) \(row + Self.quietZone).5h\(run.count)"
            }
        }
        self.path = path
        size = width + 2 * Self.quietZone
    }
}
