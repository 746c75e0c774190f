/// A load as data: the operations, leaderboards, members, rate and duration.
///
/// The ranges in `ScenarioKey.all` limit its size.
package struct Scenario: Hashable, Sendable {
    package var name = ""
    package var about = ""
    package var seed = 1

    package var tenants = 1
    package var tenantSkew = 0.0
    /// Leaderboards of each tenant.
    package var boards = 1
    package var boardSkew = 0.0
    /// Members of each leaderboard.
    package var members = 100_000
    package var memberSkew = 0.0
    /// Members of each leaderboard that are added before the measurement.
    package var preload = 0

    package var mix = Mix.only(.update)
    package var topRows = 100
    package var radius = 5
    package var batchSize = 100

    package var arrivals = Arrivals.closed
    /// Requests a second.
    package var rate = 0.0
    package var rampSeconds = 0.0
    package var spikes: [Spike] = []

    package var connections = 32
    package var pipeline = 1
    package var waitingMax = OpenLoopQueue.waitingMax
    package var durationSeconds = 10.0
    package var requestsMax = 1_000_000_000
    package var drainSeconds = 10.0

    package init() {}

    /// Decides when the next request is sent.
    package enum Arrivals: String, CaseIterable, Codable, Sendable {
        /// After the last response. A slow server gets fewer requests, which hides its worst moments.
        case closed
        /// At its scheduled time, whatever happens to the others. The times are those of independent users.
        case poisson
        /// At its scheduled time, with equal distances.
        case constant
    }

    /// A stretch of time with another rate and optionally another mix.
    package struct Spike: Hashable, Sendable {
        package var start: Double
        package var seconds: Double
        package var times: Double
        package var mix: Mix?

        package init(start: Double, seconds: Double, times: Double, mix: Mix? = nil) {
            self.start = start
            self.seconds = seconds
            self.times = times
            self.mix = mix
        }
    }

    package var isOpenLoop: Bool { arrivals != .closed }

    package var boardCount: Int { tenants * boards }

    /// All operations that the run may send, in the order of their declaration.
    package var operations: [Operation] {
        let used = Set(mix.operations + spikes.flatMap { $0.mix?.operations ?? [] })
        return Operation.allCases.filter(used.contains)
    }

    /// The name of a leaderboard, without numbers if there is only one.
    package func boardName(tenant: Int, board: Int) -> String {
        if boardCount == 1 { return "lb" }
        return tenants == 1 ? "lb-b\(board)" : "lb-t\(tenant)-b\(board)"
    }
}
