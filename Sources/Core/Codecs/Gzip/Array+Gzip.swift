internal import NIOCore

/// For small contents that are wholly in memory.
extension [UInt8] {
    package func gzipped() -> [UInt8] { Array(ByteBuffer(bytes: self).gzipped().readableBytesView) }

    package func gunzipped() throws(GzipInflater.Failure) -> [UInt8] {
        let inflater = GzipInflater()
        inflater.append(ByteBuffer(bytes: self))
        var bytes: [UInt8] = []
        while let piece = try inflater.next() { bytes += piece.readableBytesView }
        try inflater.finish()
        return bytes
    }
}
