/// A value that lists its fields once, for both reading and writing.
///
///     static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .count(\.limit, atMost: 1000))
///
/// Each field costs a key path lookup and indirect calls, so values on a hot path implement `ByteCoded` by hand.
package protocol FieldCoded: ByteCoded {
    static var layout: ByteLayout<Self> { get }
}

extension FieldCoded {
    package typealias Layout = ByteLayout<Self>

    package func write(to writer: inout ByteWriter) { Self.layout.write(self, &writer) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { self = try Self.layout.read(&reader) }
}

/// The fields of a value, in the order of their bytes.
///
/// The functions that build one are never specialised, so that all types share one copy of them.
/// It is `Sendable` because it holds only key paths and functions without state.
package struct ByteLayout<Root>: @unchecked Sendable {
    fileprivate let write: (Root, inout ByteWriter) -> Void
    fileprivate let read: (inout ByteReader) throws(ByteReader.Problem) -> Root
}

extension ByteLayout {
    /// The fields are the arguments of `make`, so the compiler checks their number and types.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package init<each Value>(
        _ make: @escaping (repeat each Value) -> Root,
        _ fields: repeat ByteField<Root, each Value, KeyPath<Root, each Value>>
    ) {
        var writes: [(Root, inout ByteWriter) -> Void] = []
        var erased: [AnyObject] = []
        for field in repeat each fields {
            writes.append(field.write)
            erased.append(field)
        }
        write = { [writes] root, writer in for write in writes { write(root, &writer) } }
        // Capturing the pack of fields would look up the metadata of each on every read.
        read = { [erased] reader throws(ByteReader.Problem) in
            var index = 0
            return make(repeat try Self.read((each Value).self, at: &index, of: erased, &reader))
        }
    }

    /// Appends fields that are assigned after the value is made.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package func then<each Value>(_ fields: repeat ByteField<Root, each Value, WritableKeyPath<Root, each Value>>)
        -> Self
    {
        var layout = self
        for field in repeat each fields { layout = layout.appending(field) }
        return layout
    }

    /// Rejects a value that was read unless it meets a condition.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    package func checking(_ what: String, _ isValid: @escaping (Root) -> Bool) -> Self {
        Self(write: write) { [read] reader throws(ByteReader.Problem) in
            let root = try read(&reader)
            guard isValid(root) else { throw .invalid(what) }
            return root
        }
    }

    /// The downcast is safe because `fields` and the types come from the same pack.
    private static func read<Value>(
        _: Value.Type, at index: inout Int, of fields: [AnyObject], _ reader: inout ByteReader
    ) throws(ByteReader.Problem) -> Value {
        defer { index += 1 }
        return try unsafeDowncast(fields[index], to: ByteField<Root, Value, KeyPath<Root, Value>>.self).read(&reader)
    }

    private func appending<Value>(_ field: ByteField<Root, Value, WritableKeyPath<Root, Value>>) -> Self {
        Self { [write] root, writer in
            write(root, &writer)
            field.write(root, &writer)
        } read: { [read] reader throws(ByteReader.Problem) in
            var root = try read(&reader)
            root[keyPath: field.path] = try field.read(&reader)
            return root
        }
    }
}
