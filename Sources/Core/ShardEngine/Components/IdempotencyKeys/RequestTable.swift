internal import Leaderboards
internal import RankTrees
import ShardModel

/// Stored outcomes of submissions with request keys, so that a repeated request takes effect only once.
///
/// Part of the shard's state: changes only when records are applied, so it survives a restart or fail-over. An outcome
/// is stored for the horizon (24 hours), or until `countMax` later ones have been added.
///
/// It takes a shard's first few keys, and all keys of older logs. The others go to the
/// `RequestArchive`. Outcomes are stored in order in blocks of bytes, and a block is released with its last outcome.
/// Invariant: `table` has the slots of all outcomes that aren't void, and `places` has the place of each.
struct RequestTable: ~Copyable {
    struct Answer: Hashable {
        /// Reveals a different submission with the same key.
        var fingerprint: UInt64
        var leaderboard: UInt32
        /// Encoded by `SubmissionOutcome+Codec` with the windows of the current definition.
        var outcome: [UInt8]
        var time = Timestamp(milliseconds: .min)
    }

    private struct Place {
        var block: Int
        var offset: Int
    }

    let horizon: Duration
    let countMax: Int
    private(set) var count = 0
    private var blocks: [AnswerBlock] = []
    /// The number of the first block, which keeps places valid when earlier blocks are released.
    private var firstBlock = 0
    /// The offset of the oldest outcome in the first block.
    private var firstOffset = 0
    private var places: [Place] = []
    private var freeSlots: [UInt32] = []
    private var table = SlotTable()
    /// Number of outcomes that were replaced by a later one with the same key.
    private var voidCount = 0
    /// The place of the newest outcome.
    private var lastPlace: Place?
    /// For the slots of keys that a player shares with the project, that player. Not stored: `add` finds it out.
    private var sharers: [UInt32: UInt64] = [:]
    /// A Bloom filter, sized for the few keys that stay here when the archive takes over.
    private var filter = InlineArray<32, UInt64>(repeating: 0)

    init(horizon: Duration, countMax: Int) {
        self.horizon = horizon
        self.countMax = countMax
    }

    deinit { for block in blocks { block.free() } }

    var memoryBytes: Int {
        blocks.reduce(table.memoryBytes + places.capacity * 16 + freeSlots.capacity * 4) { $0 + $1.capacity }
    }

    /// False if no project has this key.
    func mayHave(_ key: UnsafeRawBufferPointer) -> Bool {
        guard count > 0 else { return false }
        let (word, bits) = Self.filterBits(of: key)
        return filter[word] & bits == bits
    }

    private static func filterBits(of key: UnsafeRawBufferPointer) -> (word: Int, bits: UInt64) {
        let (hash, one) = (checksum(ofBuffer: key), UInt64(1))
        var bits: UInt64 = 0
        for part: UInt64 in 1...4 { bits |= one &<< (hash &>> (6 * part)) }
        return (Int(hash & 31), bits)
    }

    /// Nil after the horizon, even if the outcome hasn't been removed yet.
    func answer(to key: [UInt8], at now: Timestamp) -> Answer? {
        guard let slot = slot(of: key, hash: Self.hash(key)) else { return nil }
        let answer = record(at: places[Int(slot)]).answer
        return now < answer.time.advanced(by: horizon) ? answer : nil
    }

    /// The `KeyDigests.player` of the player whose score has a key of the project. 0 if it is an API key's.
    func player(sharing key: [UInt8]) -> UInt64 {
        slot(of: key, hash: Self.hash(key)).flatMap { sharers[$0] } ?? 0
    }

    /// No outcome from after this time was forgotten.
    func completeSince(at now: Timestamp) -> Timestamp {
        let start = now.advanced(by: .zero - horizon)
        // Once an outcome was pushed out, the table stays full for as long as that one would have been kept.
        guard count >= countMax else { return start }
        return max(start, record(at: Place(block: firstBlock, offset: firstOffset)).time)
    }

    mutating func remember(_ answer: Answer, for key: [UInt8], at time: Timestamp) {
        let hash = Self.hash(key)
        // A key can be reused after its leaderboard was deleted.
        if let slot = slot(of: key, hash: hash) {
            record(at: places[Int(slot)]).makeVoid()
            voidCount += 1
            release(slot, hash: hash)
        }
        add(answer, for: key, hash: hash, at: time)
        if count > countMax { forgetOldest() }
        if voidCount > count + 1024 { rebuild { _ in nil } }
    }

    mutating func forget(before now: Timestamp) {
        while count > 0, oldest.time.advanced(by: horizon) <= now { forgetOldest() }
    }

    mutating func removeAll(withPrefix prefix: [UInt8]) { rebuild(keeping: { !$0.starts(with: prefix) }, { _ in nil }) }

    /// Adapts stored outcomes to a new definition, because they refer to windows by index. Removes those of deleted
    /// windows.
    mutating func rewrite(
        of leaderboard: UInt32, types: [Column.ValueType], windows old: [WindowDefinition], to new: [WindowDefinition]
    ) {
        if old.map(\.name) == new.map(\.name) { return }
        var isConcerned = false
        forEach { isConcerned = isConcerned || $0.leaderboard == leaderboard }
        guard isConcerned else { return }
        rebuild { answer in
            guard answer.leaderboard == leaderboard else { return nil }
            let outcome = answer.outcome.withUnsafeBytes { bytes -> SubmissionOutcome? in
                var reader = ByteReader(bytes)
                return try? SubmissionOutcome(from: &reader, types: types, windows: old)
            }
            guard var outcome else { return nil }
            outcome.keepWindows(new.map(\.name))
            var writer = ByteWriter(capacity: 128)
            outcome.write(to: &writer, windows: new)
            return writer.bytes
        }
    }

    /// Calls `body` with each key and its outcome, oldest first.
    func forEachAnswer(_ body: ([UInt8], Answer) -> Void) { forEach { body(Array($0.key), $0.answer) } }

    // MARK: Stored bytes

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(count))
        forEach { record in
            writer.writeRun(record.key)
            writer.write(record.time.milliseconds)
            writer.write(record.fingerprint)
            writer.writeVarint(UInt64(record.leaderboard))
            writer.writeRun(record.outcome)
        }
    }

    mutating func read(from reader: inout ByteReader) throws(ByteReader.Problem) {
        for _ in 0..<(try reader.readCount(atMost: 1 << 30)) {
            let key = Array(try reader.readRun())
            let time = Timestamp(milliseconds: try reader.read())
            let fingerprint: UInt64 = try reader.read()
            let leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
            let answer = Answer(
                fingerprint: fingerprint, leaderboard: leaderboard, outcome: Array(try reader.readRun()))
            let hash = Self.hash(key)
            guard slot(of: key, hash: hash) == nil else { throw .invalid("two answers to a request key") }
            add(answer, for: key, hash: hash, at: time)
        }
    }

    // MARK: Slots and blocks

    /// Different in each process, so that clients can't create collisions.
    private static func hash(_ key: [UInt8]) -> UInt64 { key.withUnsafeBytes { hash($0) } }

    private static func hash(_ key: UnsafeRawBufferPointer) -> UInt64 {
        var hasher = Hasher()
        hasher.combine(bytes: key)
        return UInt64(bitPattern: Int64(hasher.finalize()))
    }

    private func slot(of key: [UInt8], hash: UInt64) -> UInt32? {
        key.withUnsafeBytes { key in
            table.find(hash: hash) { slot in record(at: places[Int(slot)]).key.elementsEqual(key) }
        }
    }

    private mutating func add(_ answer: Answer, for key: [UInt8], hash: UInt64, at time: Timestamp) {
        // A zero ends the project's name.
        let (word, bits) = key.drop { $0 != 0 }.dropFirst().withUnsafeBytes { Self.filterBits(of: $0) }
        filter[word] |= bits
        let slot = freeSlots.popLast() ?? UInt32(places.count)
        let byteCount = Record.headerByteCount + key.count + answer.outcome.count
        if blocks.last.map({ !$0.admits(byteCount) }) ?? true { blocks.append(AnswerBlock()) }
        let offset = blocks[blocks.count - 1].extend(by: byteCount)
        let place = Place(block: firstBlock + blocks.count - 1, offset: offset)
        if Int(slot) == places.count { places.append(place) } else { places[Int(slot)] = place }
        record(at: place).write(answer, key, slot, time)
        if let lastPlace, let player = record(at: lastPlace).player(sharingWith: record(at: place)) {
            sharers[slot] = player
        }
        lastPlace = place
        while !table.insert(slot, hash: hash) {
            let slots = table.slots(inSegmentOf: hash)
            var hashes: [UInt64] = []
            for slot in slots { hashes.append(Self.hash(record(at: places[Int(slot)]).key)) }
            table.grow(at: hash, slots: slots, hashes: hashes)
        }
        count += 1
    }

    private mutating func release(_ slot: UInt32, hash: UInt64) {
        table.remove(slot, hash: hash)
        freeSlots.append(slot)
        sharers[slot] = nil
        count -= 1
    }

    /// Precondition: the table isn't empty.
    private var oldest: Record {
        mutating get {
            while record(at: Place(block: firstBlock, offset: firstOffset)).isVoid {
                voidCount -= 1
                passFirst()
            }
            return record(at: Place(block: firstBlock, offset: firstOffset))
        }
    }

    private mutating func forgetOldest() {
        let oldest = oldest
        release(oldest.slot, hash: Self.hash(oldest.key))
        passFirst()
        if count == 0 { self = RequestTable(horizon: horizon, countMax: countMax) }
    }

    private mutating func passFirst() {
        firstOffset += record(at: Place(block: firstBlock, offset: firstOffset)).byteCount
        guard firstOffset == blocks[0].byteCount else { return }
        blocks.removeFirst().free()
        firstBlock += 1
        firstOffset = 0
    }

    /// Valid until the table changes.
    private func record(at place: Place) -> Record {
        blocks[place.block - firstBlock].record(at: place.offset)
    }

    /// Calls `body` for all outcomes, oldest first.
    private func forEach(_ body: (Record) -> Void) {
        for (index, block) in blocks.enumerated() {
            var offset = index == 0 ? firstOffset : 0
            while offset < block.byteCount {
                let record = block.record(at: offset)
                if !record.isVoid { body(record) }
                offset += record.byteCount
            }
        }
    }

    /// Rebuilds the table, with new outcomes where `change` returns one.
    private mutating func rebuild(keeping isKept: ([UInt8]) -> Bool = { _ in true }, _ change: (Answer) -> [UInt8]?) {
        var rebuilt = RequestTable(horizon: horizon, countMax: countMax)
        forEachAnswer { key, answer in
            guard isKept(key) else { return }
            var answer = answer
            answer.outcome = change(answer) ?? answer.outcome
            rebuilt.add(answer, for: key, hash: Self.hash(key), at: answer.time)
        }
        self = rebuilt
    }
}

/// Memory for outcomes. The table must free it. Grows up to a fixed size, or to the size of a single larger outcome.
private struct AnswerBlock {
    private static let byteCountMax = 1 << 16

    private var base = UnsafeMutableRawPointer.allocate(byteCount: 256, alignment: 8)
    private(set) var capacity = 256
    private(set) var byteCount = 0

    func free() { base.deallocate() }

    func admits(_ more: Int) -> Bool { byteCount == 0 || byteCount + more <= Self.byteCountMax }

    /// Returns the offset of the new bytes.
    mutating func extend(by more: Int) -> Int {
        if byteCount + more > capacity {
            capacity = max(capacity * 2, byteCount + more)
            let grown = UnsafeMutableRawPointer.allocate(byteCount: capacity, alignment: 8)
            grown.copyMemory(from: base, byteCount: byteCount)
            base.deallocate()
            base = grown
        }
        defer { byteCount += more }
        return byteCount
    }

    func record(at offset: Int) -> Record { Record(base: base + offset) }
}

/// Memory layout of an outcome: u32 slot (all ones if void), u32 length of the key, u32 length of the outcome, u32
/// leaderboard, i64 time, u64 fingerprint, key, outcome. Valid until the block grows or is freed.
private struct Record {
    static let headerByteCount = 32
    private static let void = UInt32.max

    let base: UnsafeMutableRawPointer

    private func field<Integer: FixedWidthInteger>(at offset: Int, _ type: Integer.Type) -> Integer {
        base.loadUnaligned(fromByteOffset: offset, as: type)
    }

    var slot: UInt32 { field(at: 0, UInt32.self) }
    var isVoid: Bool { slot == Self.void }
    private var keyByteCount: Int { Int(field(at: 4, UInt32.self)) }
    private var outcomeByteCount: Int { Int(field(at: 8, UInt32.self)) }
    var leaderboard: UInt32 { field(at: 12, UInt32.self) }
    var time: Timestamp { Timestamp(milliseconds: field(at: 16, Int64.self)) }
    var fingerprint: UInt64 { field(at: 24, UInt64.self) }
    var byteCount: Int { Self.headerByteCount + keyByteCount + outcomeByteCount }

    var key: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: base + Self.headerByteCount, count: keyByteCount)
    }
    var outcome: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: base + Self.headerByteCount + keyByteCount, count: outcomeByteCount)
    }

    var answer: RequestTable.Answer {
        RequestTable.Answer(fingerprint: fingerprint, leaderboard: leaderboard, outcome: Array(outcome), time: time)
    }

    /// A shared key is stored twice in a row, with the same answer: first with the player's scope, and then without.
    func player(sharingWith next: Record) -> UInt64? {
        guard fingerprint == next.fingerprint, keyByteCount == next.keyByteCount + PlayerScope.separatorIndex + 1,
            answer == next.answer, let projectEnd = key.firstIndex(of: 0)
        else { return nil }
        let scoped = UnsafeRawBufferPointer(rebasing: key[(projectEnd + 1)...])
        guard PlayerScope.isScoped(scoped),
            next.key.elementsEqual(Array(key[...projectEnd]) + scoped[(PlayerScope.separatorIndex + 1)...])
        else { return nil }
        return RequestDigester.player(of: scoped)
    }

    func write(_ answer: RequestTable.Answer, _ key: [UInt8], _ slot: UInt32, _ time: Timestamp) {
        base.storeBytes(of: slot, as: UInt32.self)
        base.storeBytes(of: UInt32(key.count), toByteOffset: 4, as: UInt32.self)
        base.storeBytes(of: UInt32(answer.outcome.count), toByteOffset: 8, as: UInt32.self)
        base.storeBytes(of: answer.leaderboard, toByteOffset: 12, as: UInt32.self)
        base.storeBytes(of: time.milliseconds, toByteOffset: 16, as: Int64.self)
        base.storeBytes(of: answer.fingerprint, toByteOffset: 24, as: UInt64.self)
        UnsafeMutableRawBufferPointer(mutating: self.key).copyBytes(from: key)
        UnsafeMutableRawBufferPointer(mutating: outcome).copyBytes(from: answer.outcome)
    }

    func makeVoid() { base.storeBytes(of: Self.void, as: UInt32.self) }
}
