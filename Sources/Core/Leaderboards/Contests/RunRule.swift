/// What a player's score must prove: a ticket from the start of its run, and perhaps a verdict on its evidence.
package struct RunRule: Hashable, Sendable {
    /// Raw values are stored, so never reuse one.
    package enum Seed: UInt8, Sendable, CaseIterable {
        /// Each ticket has its own.
        case fresh
        /// All players get the same one throughout a season.
        case season
    }

    /// Raw values are stored, so never reuse one.
    package enum Verifier: UInt8, Sendable, CaseIterable {
        case server, moderator
    }

    /// The rules of a daily challenge, which need log revision 4.
    package struct Options: Hashable, Sendable {
        /// Whether other players can't read a recording, or see its seed, until its season is over.
        package var withholdsRecordings = false
        /// Whether starting a run uses a tournament's attempt, instead of its score.
        package var usesAttemptAtStart = false
        /// A run dimension whose value is the season of the seed, so that standings can add up seasons.
        package var dimension: String?
        /// How far a time may exceed the age of its ticket.
        package var penaltySeconds = 0

        package init() {}
    }

    /// Which scores wait for a verdict, and for how long.
    package struct Verification: Hashable, Sendable {
        package var verifier = Verifier.server
        /// Nil for all ranks.
        package var topCount: Int? = 100
        package var waitSeconds = 3 * 86_400

        package init() {}

        package static let topCountRange = 1...1000
        package static let waitSecondsRange = 60...30 * 86_400
    }

    /// Whether a player's score needs a ticket.
    package var isRequired = false
    package var seed = Seed.fresh
    /// The window whose seasons change the seed. Nil if seeds are fresh.
    package var window: String?
    package var ticketSeconds = 3600
    package var verification: Verification?
    package var options = Options()

    package init() {}

    package static let ticketSecondsRange = 10...7 * 86_400

    func check(_ check: inout RuleCheck) {
        if seed == .season {
            check.expectWindow(window ?? "", at: "runs.window")
        } else if window != nil {
            check.fail("runs.window", "invalid_value", "Only a season seed has a window. Set it to null.")
        }
        check.expect(ticketSeconds, in: Self.ticketSecondsRange, at: "runs.ticket_seconds")
        check.expect(verification?.topCount, in: Verification.topCountRange, at: "runs.verify.top")
        check.expect(verification?.waitSeconds, in: Verification.waitSecondsRange, at: "runs.verify.wait_seconds")
        checkOptions(&check)
    }

    private func checkOptions(_ check: inout RuleCheck) {
        let definition = check.definition
        check.expect(options.penaltySeconds, in: 0...Self.ticketSecondsRange.upperBound, at: "runs.penalty_seconds")
        if options.withholdsRecordings, seed != .season {
            check.fail("runs.recordings", "invalid_value", "Only a season seed is shared by several players.")
        }
        if options.usesAttemptAtStart {
            let tournament = definition.contest.tournament
            if tournament?.attempts == nil || !isRequired {
                check.fail("runs.attempt", "invalid_value", "It needs required tickets and a tournament with attempts.")
            } else if let window, window != tournament?.window {
                check.fail("runs.attempt", "invalid_value", "The seed and the tournament must have the same window.")
            }
        }
        guard let dimension = options.dimension else { return }
        if seed != .season || !isRequired {
            check.fail("runs.dimension", "invalid_value", "It needs required tickets and a season seed.")
        } else if !definition.runDimensions.contains(dimension) || definition.allowedValues[dimension] != nil {
            check.fail(
                "runs.dimension", "unknown_dimension", "It must be a dimension that describes the run, without values.")
        }
    }
}

extension LeaderboardDefinition {
    /// Without a grace period, a ticket from the last minutes of a season expires with it.
    var seedWarnings: [DefinitionProblem] {
        guard let index = windows.firstIndex(where: { $0.name == contest.runs?.window }), windows[index].grace == .zero
        else { return [] }
        let message =
            "A run that is still being played when a season of \(windows[index].name) ends is lost. Add a grace."
        return [DefinitionProblem(field: "windows[\(index)].grace", code: "no_grace", message: message)]
    }
}
