import TestSupport
import Testing

@testable import SQLDatabases

@Suite("SQLite on a full disk that copies on write", .serialized, .timeLimit(.minutes(20)))
struct FullDiskTests {
    private static let full = SQLError.unavailable("SQLite: the disk is full: make room")

    @Test func `Calls are refused, change nothing, and work again when there is room`() async throws {
        try await withDatabase { database, disk in
            try disk.fillForGood()
            // The first call finds the disk full, and the second finds its thread waiting.
            for number in [2, 3] as [Int64] {
                await #expect(throws: Self.full) { try await numbers(in: database) }
                await #expect(throws: Self.full) { try await add(number, to: database) }
            }
            disk.empty()
            try disk.sync()
            try await eventually("a write succeeds", within: .seconds(60)) {
                (try? await add(4, to: database)) != nil ? () : nil
            }
            try await eventually("a read succeeds", within: .seconds(60)) {
                (try? await numbers(in: database)) != nil ? () : nil
            }
            #expect(try await numbers(in: database) == [1, 4].map { SQLRow([.integer($0)]) })
            let check = try await database.write { (connection) throws(SQLError) in
                try connection.run("PRAGMA integrity_check")
            }
            #expect(check == [SQLRow([.text("ok")])])
        }
    }

    @Test func `Neither queued calls nor closing wait for room`() async throws {
        try await withDatabase { database, disk in
            try disk.fillForGood()
            await withDiscardingTaskGroup { group in
                for number in 2...20 as ClosedRange<Int64> {
                    group.addTask { await #expect(throws: Self.full) { try await add(number, to: database) } }
                }
            }
            await database.close()
            await #expect(throws: SQLError.unavailable("the store was closed")) { try await numbers(in: database) }
        }
    }

    /// The database has the number 1, which nobody has read yet. So the next transaction has to change the index.
    private func withDatabase(_ body: (SQLiteDatabase, DiskImage) async throws -> Void) async throws {
        let disk = try DiskImage(.btrfs, megabytes: 160)
        defer { disk.remove() }
        let database = try await SQLiteDatabase.open(path: disk.path + "/numbers.sqlite")
        try await database.write { (connection) throws(SQLError) in
            try connection.define("CREATE TABLE numbers (number BIGINT)")
        }
        try await add(1, to: database)
        try await body(database, disk)
        disk.empty()
        await database.close()
    }

    private func add(_ number: Int64, to database: SQLiteDatabase) async throws {
        _ = try await database.write { (connection) throws(SQLError) in
            try connection.run("INSERT INTO numbers VALUES ($1)", .integer(number))
        }
    }

    private func numbers(in database: SQLiteDatabase) async throws -> [SQLRow] {
        try await database.read { (connection) throws(SQLError) in
            try connection.run("SELECT number FROM numbers ORDER BY number")
        }
    }
}
