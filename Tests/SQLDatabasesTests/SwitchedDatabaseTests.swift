import ControlDatabase
import ControlPlane
import Leaderboards
import Testing

@testable import SQLDatabases

/// While a pooler switches servers, a node's connections lead to different databases.
@Suite(.timeLimit(.minutes(20)))
struct SwitchedDatabaseTests {
    private struct Switched: SQLDatabase {
        let reading: any SQLDatabase
        let writing: any SQLDatabase

        func read<Value: Sendable>(_ body: @escaping GuardedDatabase.Body<Value>) async throws(SQLError) -> Value {
            try await reading.read(body)
        }

        func write<Value: Sendable>(_ body: @escaping GuardedDatabase.Body<Value>) async throws(SQLError) -> Value {
            try await writing.write(body)
        }

        func migrate<Value: Sendable>(_ body: @escaping GuardedDatabase.Body<Value>) async throws(SQLError) -> Value {
            try await writing.migrate(body)
        }

        func close() async {}
    }

    @Test(arguments: Engine.allCases)
    func `No table is created in another database than the examined one`(_ engine: Engine) async throws {
        let (own, wrong) = (try await engine.place(), try await engine.place())
        try await own.with { reading in
            try await HistoryGuard(installation: 7, lost: nil) { false }.admit(reading)
            try await wrong.with { writing in
                let switched = Switched(reading: reading, writing: writing)
                let separate = HistoryGuard(installation: 7, lost: nil) { false }
                await #expect(throws: SQLError.self) { try await separate.admit(switched) }
                let shared = HistoryGuard(installation: 7, lost: nil, isInControlDatabase: true) { false }
                await #expect(throws: SQLError.self) { try await shared.admit(writing) }
            }
        }
        #expect(try await wrong.schema().isEmpty)
    }

    // Two admissions overlap, and the one that has examined the wrong database ends last.

    @Test(arguments: Engine.allCases)
    func `A late refusal of a history ends with the next transaction`(_ engine: Engine) async throws {
        let identity = HistoryGuard(installation: 7, lost: nil) { false }
        try await engine.place().with { own in
            let guarded = GuardedDatabase(own, by: identity)
            try await guarded.admit()
            try await engine.place().with { try? await identity.admit($0) }
            try #require(identity.refusal == .empty)
            try await guarded.read { _ in }
            #expect(identity.refusal == nil)
        }
    }

    @Test(arguments: Engine.allCases)
    func `A late refusal of a control database ends with the next transaction`(_ engine: Engine) async throws {
        let identity = ControlGuard(installation: nil, revision: 0)
        try await engine.place().with { own in
            let store = SQLControlStore.guarded(own, by: identity)
            let tenant = Tenant(
                id: TenantID(unchecked: "default"), name: "Default", plan: PlanID(unchecked: "free"),
                createdAt: .example)
            _ = try await store.commit([plan("free"), .insert(.tenant(tenant))], .example, at: .example)
            identity.installation = try await store.installation()
            try await engine.place().with { try? await identity.admit($0) }
            try #require(identity.refusal == .empty)
            _ = try await store.installation()
            #expect(identity.refusal == nil)
        }
    }
}
