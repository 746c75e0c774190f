import EventHistories
import Events
import Leaderboards
import ShardModel
import Testing

@testable import SQLDatabases

struct HistoryBackupTests {
    @Test func `A snapshot has every table with all columns`() async throws {
        try await SQLHistory.with(.sqlite) { history in
            try await history.play(packs: true)
            let (found, tables): (Set<String>, [HistoryTable]) = try await history.read {
                (connection) throws(SQLError) in
                var found: Set<String> = []
                for var row in try connection.run(
                    """
                    SELECT m.name || ' ' || c.name || ' ' || c.pk FROM sqlite_master m, pragma_table_info(m.name) c
                    WHERE m.type = 'table' AND m.name NOT LIKE '%version'
                    """)
                {
                    found.insert(try row.text())
                }
                return (found, HistoryTable.all + (try connection.volumeTables()))
            }
            var listed: Set<String> = []
            for table in tables {
                for (index, column) in table.columns.enumerated() {
                    listed.insert("\(table.name) \(column) \(index < table.keyCount ? index + 1 : 0)")
                }
            }
            #expect(found.symmetricDifference(listed).isEmpty)
        }
    }

    @Test(arguments: [(Engine.sqlite, Engine.postgres), (.postgres, .sqlite), (.sqlite, .sqlite)])
    func `A snapshot and its changes answer alike in another database`(_ engine: Engine, _ other: Engine) async throws {
        try await SQLHistory.with(engine) { source in
            var (snapshot, changes) = ([UInt8](), [UInt8]())
            var cursor: HistoryCursor?
            var expected: [EventPage] = []
            // Up to the erasure, which a restore takes from the records.
            try await source.play(packs: true) { record in
                if record == 5 { try await source.snapshot(at: .example) { snapshot += $0 } }
                guard record <= 28, record % 2 == 0 else { return }
                if record == 20 { cursor?.cache = nil }
                let next = try await source.changes(since: cursor, at: .example)
                #expect(next.needsSnapshot == (record == 0))
                changes += next.bytes
                cursor = next.cursor
                let idle = try await source.changes(since: cursor, at: .example)
                #expect(idle.bytes.isEmpty)
                if record == 28 { expected = try await source.answers() }
            }
            #expect(try await source.beginRestore(isResuming: true) == false)

            let frames = try Self.frames(in: snapshot + changes)
            try await SQLHistory.with(other) { target in
                // The first attempt is interrupted.
                for count in [frames.count - 1, frames.count] {
                    var load = HistoryLoad(until: nil)
                    #expect(try await target.beginRestore(isResuming: false))
                    try await target.apply(Array(frames.prefix(count)), &load)
                    #expect(load.isComplete == (count == frames.count))
                }
                await #expect(throws: FeedError.self) { try await target.places() }
                try await target.finishRestore()
                let isSame = try await target.answers() == expected
                #expect(isSame)
                if engine != other { #expect(try await target.changes(since: cursor, at: .example).needsSnapshot) }
            }
        }
    }

    @Test(arguments: Engine.allCases)
    func `The feed goes on during a snapshot, and a receiver can give up`(_ engine: Engine) async throws {
        try await SQLHistory.with(engine) { history in
            try await history.play(packs: false)
            await #expect(throws: CancellationError.self) {
                try await history.snapshot(at: .example) { _ in
                    _ = try await history.take([], upTo: nil, at: .example)
                    throw CancellationError()
                }
            }
        }
    }

    @Test func `A prepared transaction knows its size, and is stored only once`() async throws {
        try await SQLHistory.with(.sqlite) { history in
            let (key, user) = (LeaderboardKey(project: "p", id: "race"), [UInt8](repeating: 97, count: 100))
            var part = FeedPart(shard: ShardID(0), after: nil, place: .start)
            part.events = (0..<10).map {
                let id = EventID(shard: ShardID(0), record: 1, operation: $0, type: .entryHidden, board: 0, chain: 1)
                return FeedEvent(id: id, at: .example, key: key, content: .mark(user: user))
            }
            let (byteCount, store) = history.prepare([part], at: .example)
            #expect((3000..<10_000).contains(byteCount))
            try await store()
            await #expect(throws: FeedError.self) { try await store() }
            #expect(try await history.events(EventQuery(project: "p")).events.count == 10)
        }
    }

    static func frames(in bytes: [UInt8]) throws -> [HistoryFrame] {
        var (rest, frames) = (bytes[...], [HistoryFrame]())
        while !rest.isEmpty {
            let header = try #require(HistoryFrame.parse(header: Array(rest.prefix(HistoryFrame.headerByteCount))))
            rest = rest.dropFirst(HistoryFrame.headerByteCount)
            frames.append(HistoryFrame(header.kind, payload: Array(rest.prefix(header.byteCount))))
            rest = rest.dropFirst(header.byteCount)
        }
        return frames
    }
}
