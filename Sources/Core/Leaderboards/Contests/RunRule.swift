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
    }
}
