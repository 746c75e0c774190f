import ShardModel

/// Operation 44, settles a season's result.
struct SettleOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .settle }

    let leaderboard: UInt32
    let identity: String
    let settled: SettledSeason

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: settled.window, season: settled.season).result
        guard var result = leaderboard[key] else { return }
        result.settlement = settled.settlement
        leaderboard.changeNotes { $0[key.bytes] = result.encoded }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.identity), .value(\.settled))
}

/// Operation 93, announces the winners of a level or of the overall standings. It changes no state.
struct SettleLevelOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .settleLevel }

    let leaderboard: UInt32
    let identity: String
    var settled: SettledSeason

    func apply(to leaderboard: Leaderboard) {}

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.identity), .value(\.settled))
        .then(.value(\.settled.scope))
}

/// Operation 127, announces a season's whole result. It changes no state.
struct ConcludeOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .conclude }
    let leaderboard: UInt32
    let identity: String
    let result: SettledResult

    func apply(to leaderboard: Leaderboard) {}

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.identity), .value(\.result))
}
