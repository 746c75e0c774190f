/// Positions of some of a command's keys, and how the command uses them, in Redis 7's terms.
struct KeySpecification: Sendable {
    /// `RW`, `RO`, `OW` (overwritten without being read) or `RM`, followed by the effect on the value: `access`,
    /// `update`, `insert`, `delete`.
    let usage: String
    /// The index of the first key, or of the argument with their number.
    let start: Int
    /// The argument at `start` is the number of keys, which follow it.
    private(set) var isCounted = false
    /// The last key, counted from `start`. A negative offset counts from the end of the arguments: -1 is the last one.
    private(set) var offsetOfLast = 0
    /// 2 where a value follows each key.
    private(set) var step = 1
    private(set) var notes: String?

    var flags: [String] { usage.split(separator: " ").map(String.init) }

    static func one(_ usage: String, at index: Int = 1, notes: String? = nil) -> Self {
        Self(usage: usage, start: index, notes: notes)
    }

    static func all(_ usage: String, from first: Int = 1, upTo last: Int = -1) -> Self {
        Self(usage: usage, start: first, offsetOfLast: last)
    }

    static func pairs(_ usage: String) -> Self { Self(usage: usage, start: 1, offsetOfLast: -1, step: 2) }

    static func counted(_ usage: String, at index: Int = 1, notes: String? = nil) -> Self {
        Self(usage: usage, start: index, isCounted: true, notes: notes)
    }

    /// Nil if there are too few arguments, or if the number of keys is invalid.
    func range(in arguments: Arguments) -> Range<Int>? {
        guard start < arguments.count else { return nil }
        if isCounted {
            let first = start + 1
            guard let count = arguments[start].integer, 1...max(arguments.count - first, 1) ~= count,
                first + count <= arguments.count
            else { return nil }
            return first..<first + count
        }
        let last = offsetOfLast < 0 ? arguments.count + offsetOfLast : start + offsetOfLast
        return start <= last && last < arguments.count ? start..<last + 1 : nil
    }
}
