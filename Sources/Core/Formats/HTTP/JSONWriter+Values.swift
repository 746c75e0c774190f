package import Leaderboards

/// How Laurel writes ranks, times, positions and scores.
extension JSONWriter {
    package mutating func member(_ name: StaticString, _ value: Rank?) {
        self.name(name)
        if let value { integer(Int64(value.number)) } else { null() }
    }

    package mutating func member(_ name: StaticString, _ value: Timestamp?) {
        self.name(name)
        if let value { time(value) } else { null() }
    }

    /// As a string: it has 64 bits, and clients have nothing to calculate with it.
    package mutating func member(_ name: StaticString, _ value: LogPosition) {
        self.name(name)
        quoted(value.value)
    }

    /// As `2026-11-23T19:59:34Z`.
    package mutating func time(_ timestamp: Timestamp) {
        string(byteCountMax: CivilTime.iso8601ByteCountMax) { timestamp.writeISO8601(into: $0) }
    }

    package mutating func number(_ value: Column.Value) {
        switch value {
        case .integer(let integer): self.integer(integer)
        case .decimal(let decimal): double(decimal)
        }
    }

    /// The number as a string.
    package mutating func quoted(_ value: Column.Value) {
        switch value {
        case .integer(let integer): quoted(JSONNumber.integer(integer))
        case .decimal(let decimal): quoted(JSONNumber.decimal(decimal))
        }
    }
}

extension Column.Value {
    package init(_ number: JSONNumber) {
        self =
            switch number {
            case .integer(let integer): .integer(integer)
            case .decimal(let decimal): .decimal(decimal)
            }
    }
}

extension JSONValue {
    /// A whole number has no point, as in scores.
    package init(_ value: Column.Value) {
        self =
            switch value {
            case .integer(let integer): .integer(integer)
            case .decimal(let decimal) where decimal.magnitude < 0x1p53 && decimal == decimal.rounded(.towardZero):
                .integer(Int64(decimal))
            case .decimal(let decimal): .decimal(decimal)
            }
    }
}

/// Members whose values have parts.
extension JSONWriter {
    package mutating func member(_ name: StaticString, json: JSONValue) {
        self.name(name)
        value(json)
    }

    package mutating func object(_ name: StaticString, _ members: (inout JSONWriter) -> Void) {
        self.name(name)
        object(members)
    }

    @inlinable package mutating func array<Item>(
        _ name: StaticString, _ items: some Sequence<Item>, _ write: (inout JSONWriter, Item) -> Void
    ) {
        self.name(name)
        array(items, write)
    }

    @inlinable package mutating func objects<Item>(
        _ name: StaticString, _ items: some Sequence<Item>, _ members: (inout JSONWriter, Item) -> Void
    ) {
        array(name, items) { writer, item in writer.object { members(&$0, item) } }
    }
}
