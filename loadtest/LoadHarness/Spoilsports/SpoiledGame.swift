internal import Foundation
internal import Synchronization

/// Honest guests play a game, first alone and then among spoilsports, while another tenant measures its latency.
///
/// Each player has a thread and blocking connections. The report has the baseline, and ten periods with spoilsports.
package final class SpoiledGame: Sendable {
    package struct Setup: Sendable {
        package var targets: [Target] = []
        /// The nodes' telemetry listeners.
        package var metrics: [Target] = []
        /// The game's publishable key.
        package var key = ""
        /// The slug of a public page of the game.
        package var page = ""
        package var neighbourKey = ""
        package var seconds = 600
        package var baselineSeconds = 60
        package var guestCount = 200
        /// The mean time between an honest guest's scores.
        package var lapSeconds = 20
        package var spoilsportCount = 20
        /// Requests a second of all spoilsports together.
        package var rate = 300

        package init() {}
    }

    private struct State {
        var period = SpoiledGameReport.Period()
        var latencies = LatencyHistogram()
        var isOver = false
        var error: (any Error)?
    }

    static let trackCount = 8
    private static let periodCount = 10
    /// Refusals are delayed, so one client for each spoilsport wouldn't reach the rate.
    private static let clientsPerSpoilsport = 2
    /// Within the rate of the free plan.
    private static let neighbourRate = 40.0

    private let setup: Setup
    private let state = Mutex(State())
    private let start = monotonicSeconds()

    package init(_ setup: Setup) { self.setup = setup }

    package func run(progress: (String) -> Void) throws -> SpoiledGameReport {
        try checkSetup()
        let players = DispatchGroup()
        spawn(in: players) { $0.measureNeighbour() }
        for number in 0..<setup.guestCount { spawn(in: players) { try $0.playHonestly(number) } }
        for number in 0..<clientCount { spawn(in: players) { try $0.spoil(number) } }
        var (periods, spoiled) = ([SpoiledGameReport.Period](), LatencyHistogram())
        for index in 0...Self.periodCount {
            let end = Double(setup.baselineSeconds) + Double(index * setup.seconds) / Double(Self.periodCount)
            guard sleep(until: end) else { break }
            let memory = try setup.metrics.map(residentBytes)
            if index == Self.periodCount {
                // A request that is still waiting may yet fail.
                state.withLock { $0.isOver = true }
                players.wait()
            }
            var period = state.withLock { state in
                defer { (state.period, state.latencies) = (.init(), .init()) }
                if index > 0 { spoiled.add(state.latencies) }
                state.period.neighbourMicroseconds = state.latencies.summary
                return state.period
            }
            (period.endSeconds, period.residentBytes) = (end, memory)
            periods.append(period)
            progress(period.text)
        }
        if let error = state.withLock({ $0.error }) { throw error }
        guard periods.count > Self.periodCount else { throw HarnessError("interrupted before a verdict was possible") }
        return SpoiledGameReport(periods, neighbour: spoiled.summary, plannedRequests: setup.rate * setup.seconds)
    }

    private func checkSetup() throws {
        let device = Device(address: "127.0.0.1", targets: setup.targets)
        let needs: [(String, String?)] = [
            ("/v1/leaderboards/time-trial", setup.key), ("/v1/leaderboards/clan-war", setup.key),
            ("/b/\(setup.page)", nil), ("/v1/leaderboards/time-trial/top", setup.neighbourKey),
        ]
        for (path, key) in needs {
            if let refusal = device.send(path, as: key).refusal { throw HarnessError("GET \(path) failed: \(refusal)") }
        }
    }

    private func residentBytes(of node: Target) throws -> Int {
        guard let bytes = try ServerMetrics(of: node).residentBytes else {
            throw HarnessError("\(node.address) doesn't report its memory")
        }
        return Int(bytes)
    }

    /// Three guests in twenty share a classroom's address, and one in five joins after the spoilsports.
    private func playHonestly(_ number: Int) throws {
        let device = Device(address: number % 20 < 3 ? "127.1.0.1" : "127.1.\(number).1", targets: setup.targets)
        device.node = number
        var numbers = SeededNumbers(seed: UInt64(number))
        let lap = Double(setup.lapSeconds)
        var due = numbers.unit() * lap
        if number % 5 == 0 { due = Double(setup.baselineSeconds) + numbers.unit() * 0.9 * Double(setup.seconds) }
        var session: Device.Guest?
        func count(_ kind: String, _ response: Device.Response) { record(response, in: \.honest, as: kind) }
        while sleep(until: due) {
            due += lap * (0.75 + numbers.unit() / 2)
            if session == nil {
                let response = device.send("/v1/sessions", "{}", as: setup.key)
                count("sign-ins", response)
                if response.refusal == nil { session = try Device.Guest(response: response.body) }
            }
            guard let guest = session else { continue }
            let (time, isLap) = (60_000 + numbers.below(60_000), numbers.below(3) > 0)
            let track = numbers.below(40) == 0 ? "new-\(number)-\(time)" : "track-\(numbers.below(Self.trackCount))"
            let score =
                isLap
                ? guest.lap(time, on: track, attachmentBytes: numbers.below(5) == 0 ? 4096 : 0)
                : guest.points(1 + numbers.below(100), for: "clan-\(number % 25)")
            count("scores", device.send("/v1/scores/update", score, as: guest.token))
            let board = "/v1/leaderboards/\(isLap ? "time-trial" : "clan-war")"
            count("reads", device.send("\(board)/around/\(guest.user)", as: guest.token))
            guard sleep(until: due - lap / 2) else { return }
            count("reads", device.send("\(board)/top?window=weekly&limit=10", as: guest.token))
        }
    }

    private func spoil(_ number: Int) throws {
        var spoilsport = Spoilsport(number, in: setup)
        let interval = 1 / Double(setup.rate)
        var due = Double(setup.baselineSeconds) + Double(number) * interval
        while sleep(until: due) {
            let (move, response) = try spoilsport.play()
            record(response, in: \.spoilsports, as: move.rawValue)
            due += Double(clientCount) * interval
        }
    }

    /// Alternates scores and reads. A request that a slow response has delayed counts from its scheduled time.
    private func measureNeighbour() {
        let device = Device(address: "127.3.0.1", targets: setup.targets)
        var (due, count) = (elapsed, 0)
        while case let isLate = elapsed > due, sleep(until: due) {
            let player = Device.Guest(user: "player-\(count % 200)", token: setup.neighbourKey)
            let (begin, isScore) = (isLate ? due : elapsed, count.isMultiple(of: 2))
            device.node = count / 2
            let response =
                isScore
                ? device.send("/v1/scores/update", player.lap(2_000_000 - count, on: "track-0"), as: player.token)
                : device.send("/v1/leaderboards/time-trial/top?limit=10", as: player.token)
            let nanoseconds = Int64((elapsed - begin) * 1e9)
            // The first requests open connections and load the leaderboard, which would flatter the comparison.
            if due > Double(setup.baselineSeconds) / 10 { state.withLock { $0.latencies.record(nanoseconds) } }
            record(response, in: \.neighbour, as: "requests")
            (due, count) = (due + 1 / Self.neighbourRate, count + 1)
        }
    }

    private func record(
        _ response: Device.Response, in group: WritableKeyPath<SpoiledGameReport.Period, SpoiledGameReport.Tallies>,
        as kind: String
    ) {
        let refusal = response.refusal
        state.withLock { $0.period[keyPath: group][kind, default: .init()].count(refusal) }
    }

    private var clientCount: Int { Self.clientsPerSpoilsport * setup.spoilsportCount }
    private var elapsed: Double { monotonicSeconds() - start }

    /// Returns false if the game ends first.
    private func sleep(until due: Double) -> Bool {
        while !Interruption.isRequested, state.withLock({ !$0.isOver && $0.error == nil }) {
            let remaining = due - elapsed
            if remaining <= 0 { return true }
            Thread.sleep(forTimeInterval: min(remaining, 1))
        }
        return false
    }

    private func spawn(in group: DispatchGroup, _ work: @escaping @Sendable (SpoiledGame) throws -> Void) {
        group.enter()
        Thread.detachNewThread { [self] in
            do { try work(self) } catch { state.withLock { $0.error = $0.error ?? error } }
            group.leave()
        }
    }
}
