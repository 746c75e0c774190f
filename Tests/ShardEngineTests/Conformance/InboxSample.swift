import Leaderboards
import ShardModel

@testable import ShardEngine

extension Inboxes: SampledComponent {
    static var samples: [any StateSample] { [InboxSample()] }
}

/// Both players have read their inboxes, and have held the record since.
struct InboxSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "marks describe other players, and events show the records"),
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            let news = try project.shard(of: project.board).inboxes.news(
                of: user, following: TestProject.players, project.board, from: .init(), now: project.now)
            try project.change(project.board) { shard, record in
                try shard.inboxes.markRead(news.updates, by: user, project.board, into: &record)
            }
        }
        for user in TestProject.players.reversed() { try project.submit(project.batch(user, 5)) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let notes = try project.shard(of: project.board).resident(project.board, at: project.now).members.notes
        let found = [InboxNote.marks(of: user), InboxNote.records(of: user)].flatMap { notes.first(9, withPrefix: $0) }
        return found.isEmpty ? nil : "\(found.map(\.value))"
    }
}
