import ShardModel

/// One player's `ContactList`, as ascending numbers in chunks.
///
///     0xC7 list owner bound     varints: each number minus the one before it
///
/// Invariant: a number is in the first chunk whose bound isn't below it, and no chunk is empty.
struct PackedList {
    /// Replays depend on it.
    static let chunkCountMax = 256

    /// The first 6 bytes of its keys.
    let lead: UInt64

    init(_ list: ContactList, of owner: UInt32) {
        lead = UInt64(FollowNote.chunk.rawValue) << 56 | UInt64(list.rawValue) << 48 | UInt64(owner) << 16
    }

    func numbers(in notes: Notes, from first: UInt32 = 0, limit: Int = .max) -> [UInt32] {
        var numbers: [UInt32] = []
        notes.forEach(from: key(first)) { key, value in
            guard owns(key) else { return false }
            Self.unpack(value, from: first, into: &numbers)
            return numbers.count < limit
        }
        if numbers.count > limit { numbers.removeLast(numbers.count - limit) }
        return numbers
    }

    func isEmpty(in notes: Notes) -> Bool { notes.firstKey(from: key(0))?.withUnsafeBytes(owns) != true }

    /// Adds or removes numbers, with one write for each chunk. Precondition: they ascend.
    func set(_ changed: [UInt32], present isPresent: Bool, in notes: inout Notes) {
        var rest = changed[...]
        while let first = rest.first {
            var (numbers, bound) = ([UInt32](), UInt32.max)
            notes.forEach(from: key(first)) { key, value in
                guard owns(key) else { return false }
                bound = PlayerNumber(endOf: key).value
                Self.unpack(value, from: 0, into: &numbers)
                return false
            }
            var index = 0
            while let number = rest.first, number <= bound {
                rest.removeFirst()
                while index < numbers.count, numbers[index] < number { index += 1 }
                guard (index < numbers.count && numbers[index] == number) != isPresent else { continue }
                if isPresent { numbers.insert(number, at: index) } else { numbers.remove(at: index) }
            }
            var last = numbers[...]
            while last.count > Self.chunkCountMax {
                let half = last.prefix(Self.chunkCountMax / 2)
                store(half, bound: half[half.endIndex - 1], in: &notes)
                last = last[half.endIndex...]
            }
            store(last, bound: bound, in: &notes)
        }
    }

    private func owns(_ key: Notes.Bytes) -> Bool { NotePage.lead(of: key) >> 16 == lead >> 16 }

    private func key(_ bound: UInt32) -> [UInt8] {
        FixedWriter.with(capacity: 10) { writer in
            writeKey(bound, to: &writer)
            return Array(writer.bytes)
        }
    }

    private func writeKey(_ bound: UInt32, to writer: inout FixedWriter) {
        writer.write((lead | UInt64(bound >> 16)).byteSwapped)
        writer.write(UInt16(truncatingIfNeeded: bound).byteSwapped)
    }

    private func store(_ numbers: ArraySlice<UInt32>, bound: UInt32, in notes: inout Notes) {
        FixedWriter.with(capacity: 10 + 5 * numbers.count) { writer in
            writeKey(bound, to: &writer)
            let key = writer.bytes
            var previous: UInt32 = 0
            for number in numbers {
                writer.writeVarint(UInt64(number &- previous))
                previous = number
            }
            notes.set(key, to: numbers.isEmpty ? nil : Notes.Bytes(rebasing: writer.bytes[key.count...]))
        }
    }

    private static func unpack(_ bytes: Notes.Bytes, from first: UInt32, into numbers: inout [UInt32]) {
        numbers.reserveCapacity(numbers.count + bytes.count + 1)
        var (number, shift): (UInt32, UInt32) = (0, 0)
        for byte in bytes {
            number &+= UInt32(byte & 0x7F) &<< shift
            shift = byte < 0x80 ? 0 : shift &+ 7
            if byte < 0x80, number >= first { numbers.append(number) }
        }
    }
}
