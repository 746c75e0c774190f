import Leaderboards
import ShardModel

@testable import ShardEngine

/// A small example of one kind of state, and its contract. Nothing has a default, so a new kind answers every question.
protocol StateSample: Sendable {
    var contract: Contract { get }
    /// Adds the state of both players to a project, whose leaderboard has a score of each.
    func fill(_ project: TestProject) throws
    /// Describes a player's state. Nil if they have none.
    func observe(_ user: [UInt8], in project: TestProject) throws -> String?
}

/// What the lifecycle operations do to a kind of state. Export changes nothing, and no operation changes another project.
struct Contract {
    enum Scope {
        /// Goes into the trash and comes back with its leaderboard. A recreated leaderboard doesn't have it.
        case leaderboard
        /// Outlasts the leaderboard.
        case project
    }

    enum Removal: Equatable {
        case removes
        /// The state is gone, but checkpoints still have the player's ID.
        case leavesID(because: String)
        case keeps(because: String)
        /// The state stays, without the player's ID.
        case keepsAnonymously
    }

    enum Export {
        case shows((PlayerExport) -> Bool)
        case omits(because: String)
    }

    enum Payer { case storedBytes, requestBytes, nobody(because: String) }

    var scope: Scope
    /// The operations that end it for both players.
    var endedBy: Set<LifecycleOperation>
    /// Whether a partial restore brings it back from a backup.
    var isRestored: Bool
    var erasure: Removal
    var selfErasure: Removal
    var purge: Removal
    var export: Export
    var payer: Payer
}

/// What shards contribute to the export of a player.
struct PlayerExport {
    var leaderboards: [PlayerData] = []
    var reviews: [ScoreReview] = []
    var account: AccountState
    var profile: ProfileData
    var isBanned: Bool
    var following: [Contact] = []
    var circles: [Circle] = []
    var marks: [PlayerMark] = []

    var rows: [PlayerData.Row] { leaderboards.flatMap(\.rows) }
}

/// Predicts from a contract which players have the state.
struct ContractModel {
    private enum Copy { case original, restored, recreated }

    let contract: Contract
    private var holders: [Copy: Set<[UInt8]>] = [.original: Set(TestProject.players)]
    private var restorable = Set(TestProject.players)
    private var served: Copy? = .original
    private var isPurged = false
    /// The IDs that no checkpoint may have.
    private(set) var forgotten: Set<[UInt8]> = []

    init(_ contract: Contract) { self.contract = contract }

    var visible: Set<[UInt8]> { current.flatMap { holders[$0] } ?? [] }
    /// Including the trash.
    var stored: Set<[UInt8]> { Set(holders.values.joined()) }
    var isOriginalInTrash: Bool { served != .original && !isPurged }

    private var current: Copy? { contract.scope == .project ? .original : served }

    mutating func apply(_ operation: LifecycleOperation) {
        switch operation {
        case .replay, .recovery, .eviction, .split, .export:
            if contract.endedBy.contains(operation) { holders = [:] }
        case .move:
            // Deleted copies travel with the served one.
            if contract.endedBy.contains(operation), served != nil { holders = [:] }
        case .reranking, .closing, .rewrite, .levelClear: end(by: operation)
        case .deletion: serve(nil)
        case .undeletion: serve(isPurged ? nil : .original)
        case .recreation: serve(.recreated)
        case .restore:
            serve(.restored)
            if contract.isRestored, let current { holders[current] = restorable }
            if isPurged { forgotten = [] }
        case .erasure, .selfErasure:
            if remove([TestProject.ann], operation == .erasure ? contract.erasure : contract.selfErasure) {
                restorable.remove(TestProject.ann)
            }
        case .purge:
            _ = remove(TestProject.players, contract.purge)
            (served, isPurged) = (nil, true)
        }
    }

    mutating func clear(isCarried: Bool) {
        serve(.recreated)
        if isCarried { holders[.recreated] = holders[.original] }
    }

    private mutating func end(by operation: LifecycleOperation) {
        if contract.endedBy.contains(operation), served != nil, let current { holders[current] = [] }
    }

    private mutating func serve(_ copy: Copy?) {
        end(by: .deletion)
        served = copy
    }

    /// Returns whether their state is gone.
    private mutating func remove(_ players: [[UInt8]], _ removal: Contract.Removal) -> Bool {
        if removal == .removes || removal == .keepsAnonymously { forgotten.formUnion(players) }
        switch removal {
        case .keeps, .keepsAnonymously: return false
        case .removes, .leavesID:
            holders = holders.mapValues { $0.subtracting(players) }
            return true
        }
    }
}
