import ControlPlane
import Foundation
import TestSupport
import Testing

@testable import ControlDatabase
@testable import SQLDatabases

struct SQLiteTests {
    private func place() throws -> (place: SQLPlace, path: String) {
        let directory = try HeldDirectory()
        return (.sqlite(directory), directory.subpath("control.db"))
    }

    @Test func `Only the owner can read the file and its companions`() async throws {
        let directory = try HeldDirectory()
        let path = directory.subpath("control.db")
        let store = try await SQLControlStore.sqlite(path: path)
        try await store.commit([plan("plan_a")], .example, at: .example)
        for name in [path, path + "-wal", path + "-shm"] {
            let attributes = try FileManager.default.attributesOfItem(atPath: name)
            #expect(attributes[.posixPermissions] as? Int == 0o600, "\(name)")
        }
        await store.close()
        withExtendedLifetime(directory) {}
    }

    @Test func `A connection keeps a limited number of prepared statements`() throws {
        let connection = try SQLiteConnection(path: ":memory:", patienceSeconds: 1)
        for number in Array(Int64(0)..<2100) + [0] {
            var row = try connection.run("SELECT \(number)")[0]
            #expect(try row.integer() == number)
        }
        var count = try connection.run("SELECT count(*) FROM sqlite_stmt")[0]
        #expect(try count.integer() <= 2048)
    }

    @Test func `A commit is synced before it returns, and foreign keys are checked`() async throws {
        try await place().place.with { database in
            let settings = try await database.write { (connection) throws(SQLError) in
                var values: [String] = []
                for name in ["journal_mode", "synchronous", "foreign_keys"] {
                    var row = try connection.run("PRAGMA \(name)")[0]
                    values.append(name == "journal_mode" ? try row.text() : String(try row.integer()))
                }
                return values
            }
            // 2 is FULL.
            #expect(settings == ["wal", "2", "1"])
        }
    }

    @Test func `A file that isn't a database is refused`() async throws {
        let (place, path) = try place()
        try Data(repeating: 0x4C, count: 8192).write(to: URL(fileURLWithPath: path))
        await expectFailed { _ = try await place.open() }
    }

    @Test func `The error for a missing directory has its name`() async throws {
        await expectFailed { _ = try await SQLControlStore.sqlite(path: "/nowhere/at/all/control.db") }
    }

    @Test func `Damage is reported as damage and not as an outage`() async throws {
        let (place, path) = try place()
        let store = try await place.open()
        for number in 0..<200 { try await store.commit([plan("plan_\(number)")], .example, at: .example) }
        await store.close()
        // Everything except the first page, which has the header and the list of tables.
        let file = try FileHandle(forUpdating: URL(fileURLWithPath: path))
        let end = try file.seekToEnd()
        try file.seek(toOffset: 4096)
        try file.write(contentsOf: Data(repeating: 0xA5, count: Int(end) - 4096))
        try file.close()
        await expectFailed {
            let store = try await place.open()
            _ = try await store.plans()
        }
    }

    @Test func `A new file can be opened many times at once`() async throws {
        for _ in 0..<100 {
            let directory = try HeldDirectory()
            try await withThrowingTaskGroup { group in
                for _ in 0..<6 {
                    group.addTask {
                        let path = directory.subpath("control.db")
                        await (try await SQLiteDatabase.open(path: path, patienceSeconds: 60)).close()
                    }
                }
                try await group.waitForAll()
            }
        }
    }

    @Test func `While another process holds the file for long, a commit answers that it is not available`() async throws
    {
        let (place, path) = try place()
        let store = try await place.open()
        let other = try await SQLiteDatabase.open(path: path, patienceSeconds: 0)
        let (isHeld, release) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
        let impatient = SQLControlStore(migrated: other)
        let holding = Task {
            try await (store as! SQLControlStore).database.write { (connection) throws(SQLError) in
                isHeld.signal()
                release.wait()
            }
        }
        await wait(for: isHeld)
        await #expect {
            try await impatient.commit([plan("plan_a")], .example, at: .example)
        } throws: { error in
            if case .unavailable = error as? ControlError { true } else { false }
        }
        // Reads continue.
        #expect(try await impatient.plans() == [])
        release.signal()
        try await holding.value
        #expect(try await impatient.commit([plan("plan_a")], .example, at: .example) == 1)
        await impatient.close()
        await store.close()
    }

    @Test func `A call in a cancelled task is still executed`() async throws {
        let (place, _) = try place()
        let store = try await place.open()
        let task = Task {
            while !Task.isCancelled { await Task.yield() }
            return try await store.commit([plan("plan_a")], .example, at: .example)
        }
        task.cancel()
        #expect(try await task.value == 1)
        #expect(try await store.plans().count == 1)
        await store.close()
    }

    private func expectFailed(_ body: () async throws -> Void) async {
        await #expect {
            try await body()
        } throws: { error in
            // Before there is a store, the error is the database's.
            ((error as? SQLError)?.forCallers ?? (error as? ControlError))?.isFailed == true
        }
    }
}

/// Doesn't block a thread of the concurrency pool.
func wait(for semaphore: DispatchSemaphore) async {
    await withCheckedContinuation { done in
        DispatchQueue.global().async {
            semaphore.wait()
            done.resume()
        }
    }
}
