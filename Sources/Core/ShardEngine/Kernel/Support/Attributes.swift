import ShardModel

/// The value that a score's attributes give a dimension.
func attribute(_ dimension: String?, in attributes: UnsafeRawBufferPointer) -> [UInt8]? {
    guard let dimension else { return nil }
    var found: [UInt8]?
    _ = forEachAttribute(in: attributes) { name, value in
        if name.elementsEqual(dimension.utf8) { found = Array(value) }
    }
    return found
}
