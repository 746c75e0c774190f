import ShardModel

extension Strikes: ShardComponent {
    static var storage: [ComponentStorage] {
        [.notes(["P": StrikeResult.self, "Q": PlayerScore.self, "R": nil, "S": Milestone.self]), .memory]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .closing(let whole, let slot, _): noteRealTime(ofSnapshot: slot, in: whole, into: &record)
        case .redefinition(let leaderboard, let new): noteRemovedSnapshots(of: leaderboard, before: new, into: &record)
        // Repeating a strike rewrites entries, so `Reconciliation.run` does it.
        case .partialRestore: break
        case .erasure(let erasure), .selfErasure(let erasure):
            for key in erasure.leaderboard.struckScoreKeys(of: erasure.user) { erasure.removeNotes(key) }
            erasure.removeNotes(Note.strikes(of: erasure.user).bytes)
            // A player with an account returns with the same ID, and could send a struck score again.
            if erasure.kind != .keepingBansAndSeats { erasure.removeNotes(Note.struckSubmissions(of: erasure.user)) }
        case .creation, .reranking, .deletion, .undeletion, .projectErasure, .purge, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        data.strikes = leaderboard.strikes(of: user)
    }
}
