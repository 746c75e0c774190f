/// Finds the blocks that have a player's scores, in four bytes for each player and block.
///
/// A B-tree of players would dirty a random page for every score. Here each block appends one row, or *slot*, with its
/// players' keys. Whenever 16, 256 or 4,096 aligned slots are complete, they become a *run*: a hash table in the same
/// slots. The low bits of a key choose its slot in the run, and in the entry they are replaced by the block's offset.
/// So an entry is written four times however large the history is, and a lookup reads one row of each run.
///
/// Invariant: slots are numbered from 0, and the last one determines the runs. Only runs without blocks are missing.
struct PlayerIndex {
    private let connection: any SQLConnection
    private let table: String
    private let project: SQLValue
    private(set) var count: Int

    private static let runLengths = [4096, 256, 16, 1]

    init(of project: String, in volume: Int64, _ connection: any SQLConnection) throws(SQLError) {
        (self.connection, table, self.project) = (connection, "history_index_\(volume)", .text(project))
        let statement = "SELECT slot + 1 FROM \(table) WHERE project = $1 ORDER BY slot DESC LIMIT 1"
        count = Int(try connection.integer(statement, .text(project)) ?? 0)
    }

    /// The runs that cover some blocks, in order.
    func runs(covering blocks: Range<Int>) -> [Range<Int>] {
        var (runs, next) = ([Range<Int>](), blocks.lowerBound)
        while next < blocks.upperBound {
            runs.append(run(of: next))
            next = runs.last!.upperBound
        }
        return runs
    }

    /// The blocks of some runs that have one of the keys, in order.
    func blocks(with keys: PlayerKeys, in runs: some Sequence<Range<Int>>) throws(SQLError) -> [Int] {
        var slots: Set<Int> = []
        for run in runs {
            slots.formUnion(keys.all.count >= 2 * run.count ? Array(run) : keys.all.map { run.slot(for: $0) })
        }
        let rows = try connection.run([project], each: slots.sorted().map { [.number($0)] }) {
            "SELECT slot, entries FROM \(table) WHERE project = $1 AND slot IN (\($0))"
        }
        var blocks: Set<Int> = []
        try forEachEntry(in: rows) { key, block in
            if keys.contains(key) { blocks.insert(block) }
        }
        return blocks.sorted()
    }

    /// Adds the block with the number `count`.
    mutating func append(_ keys: [UInt32]) throws(SQLError) {
        let length = Self.runLengths.first { (count + 1).isMultiple(of: $0) }!
        let run = (count + 1 - length)..<(count + 1)
        var slots = [[UInt32]](repeating: [], count: length)
        func add(_ key: UInt32, _ block: Int) {
            run.append(key, block, to: &slots[run.slot(for: key) - run.lowerBound])
        }
        if length > 1 {
            let rows = try connection.run(
                "DELETE FROM \(table) WHERE project = $1 AND slot >= $2 RETURNING slot, entries", project,
                .number(run.lowerBound))
            try forEachEntry(in: rows, add)
        }
        for key in keys { add(key, count) }
        try connection.run(each: zip(run, slots).map { [project, .number($0), SQLValue(entries: $1)] }) {
            "INSERT INTO \(table) (project, slot, entries) VALUES \($0)"
        }
        count += 1
    }

    func remove(_ key: UInt32, from blocks: Set<Int>) throws(SQLError) {
        for run in Set(blocks.map(run(of:))) {
            let slot = SQLValue.number(run.slot(for: key))
            let rows = try connection.run(
                "SELECT slot, entries FROM \(table) WHERE project = $1 AND slot = $2", project, slot)
            var kept: [UInt32] = []
            try forEachEntry(in: rows) { if $0 != key || !blocks.contains($1) { run.append($0, $1, to: &kept) } }
            try connection.run(
                "UPDATE \(table) SET entries = $1 WHERE project = $2 AND slot = $3", SQLValue(entries: kept), project,
                slot)
        }
    }

    /// Removes the slots from a block on, except those that may share a run with earlier blocks.
    consuming func truncate(from block: Int) throws(SQLError) {
        let length = Self.runLengths[0]
        try connection.run(
            "DELETE FROM \(table) WHERE project = $1 AND slot >= $2", project,
            .number((block + length - 1) / length * length))
    }

    /// Precondition: all earlier blocks are gone.
    func removeRuns(before block: Int) throws(SQLError) {
        try connection.run(
            "DELETE FROM \(table) WHERE project = $1 AND slot < $2", project,
            .number(min(run(of: block).lowerBound, count - 1)))
    }

    private func run(of slot: Int) -> Range<Int> {
        let length = Self.runLengths.first { slot / $0 < count / $0 } ?? 1
        let start = slot - slot % length
        return start..<start + length
    }

    private func forEachEntry(in rows: [SQLRow], _ body: (_ key: UInt32, _ block: Int) -> Void) throws(SQLError) {
        for var row in rows {
            let (slot, bytes) = (try row.number(), try row.bytes())
            let run = run(of: slot)
            for start in stride(from: 0, to: bytes.count - 3, by: 4) {
                let entry = UInt32(
                    littleEndian: unsafe bytes.withUnsafeBytes {
                        unsafe $0.loadUnaligned(fromByteOffset: start, as: UInt32.self)
                    })
                body(entry & ~run.mask | UInt32(slot - run.lowerBound), run.slot(for: entry))
            }
        }
    }
}

extension Range<Int> {
    fileprivate var mask: UInt32 { UInt32(count - 1) }

    fileprivate func slot(for key: UInt32) -> Int { lowerBound + Int(key & mask) }

    /// Entries are little-endian.
    fileprivate func append(_ key: UInt32, _ block: Int, to entries: inout [UInt32]) {
        entries.append((key & ~mask | UInt32(block - lowerBound)).littleEndian)
    }
}

extension SQLValue {
    fileprivate init(entries: [UInt32]) { self = .bytes(unsafe entries.withUnsafeBytes { unsafe Array($0) }) }
}
