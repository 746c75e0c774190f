extension ArraySlice<UInt8> {
    /// Removes everything up to the end of a marker, and returns what came before it. Nil if there is no such marker.
    ///
    /// Precondition: the marker isn't empty.
    package mutating func removePrefix(through marker: String) -> ArraySlice<UInt8>? {
        let marker = Array(marker.utf8)
        let offset = withUnsafeBufferPointer { bytes in
            bytes.indices.first { bytes[$0] == marker[0] && bytes[$0...].starts(with: marker) }
        }
        guard let offset else { return nil }
        defer { self = dropFirst(offset + marker.count) }
        return prefix(offset)
    }
}
