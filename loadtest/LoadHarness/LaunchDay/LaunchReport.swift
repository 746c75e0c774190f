internal import Synchronization

/// The measurements of a launch day, and the checks that failed.
package struct LaunchReport: Encodable {
    /// In seconds. Probes during a failover count only towards `failoverMax`.
    struct Delay: Encodable {
        var project: Studio.Role
        var kind: ProbeSample.Kind
        var probes: Int
        var median: Double?
        var max: Double?
        var failoverMax: Double?
    }

    var scores: Int
    var scoresPerSecond: Double
    var latencyMicroseconds: LatencySummary
    var minuteP99Microseconds: [Double]
    var retries: Int
    var watcherPages: Int
    var events: Int
    var delays: [Delay]
    package var failures: [String]

    package var text: String {
        let latency = latencyMicroseconds
        var lines = [
            "\(Figures.count(scores)) scores, \(Figures.count(Int(scoresPerSecond))) a second, \(Figures.count(events)) events",
            "latency: p50 \(Figures.latency(latency.p50)), p99 \(Figures.latency(latency.p99)), max \(Figures.latency(latency.max))",
            "p99 by minute: \(minuteP99Microseconds.map { Figures.latency($0) }.joined(separator: ", "))",
            "worst minute: p99 \(Figures.latency(minuteP99Microseconds.max() ?? 0))",
            "\(Figures.count(retries)) retries, \(Figures.count(watcherPages)) pages sent to watchers",
        ]
        for delay in delays {
            let figures = [("median", delay.median), ("max", delay.max), ("during failover", delay.failoverMax)]
            let known = figures.compactMap { name, value in value.map { "\(name) \(Figures.fixed($0, 2)) s" } }
            lines.append("\(delay.project) \(delay.kind.rawValue): \(known.joined(separator: ", "))")
        }
        lines += failures.map { "FAILED: \($0)" }
        if failures.isEmpty {
            lines.append("passed: totals match, the retried score counted once, and each score has one event")
        }
        return lines.joined(separator: "\n") + "\n"
    }
}

extension LaunchDay {
    /// Reads the ranking and the events back, and compares them with what was acknowledged.
    func report(after seconds: Double) throws -> LaunchReport {
        let (expected, pages, latency) = state.withLock { ($0.totals, $0.pages, $0.latencies.summary) }
        let (ranked, strangerCount) = try ranking(members: expected.players.count)
        let audit = try events(members: expected.players.count)
        var report = LaunchReport(
            scores: expected.count, scoresPerSecond: Double(expected.count) / seconds, latencyMicroseconds: latency,
            minuteP99Microseconds: state.withLock { $0.minutes.p99s },
            retries: fleet.retries.load(ordering: .relaxed), watcherPages: pages.reduce(0, +),
            events: audit.totals.count, delays: delays(of: .busy) + delays(of: .quiet),
            failures: state.withLock { $0.failures.sorted() })
        let faults: [(String, Int)] = [
            ("players with a wrong total", zip(expected.players, ranked.players).count { $0.points != $1.points }),
            ("unknown players in the ranking", strangerCount),
            ("players with missing or extra events", zip(expected.players, audit.totals.players).count { $0 != $1 }),
            ("events out of sequence", audit.brokenCount), ("watchers without a page", pages.count { $0 == 0 }),
        ]
        for (fault, count) in faults where count > 0 { report.failures.append("\(fault): \(count)") }
        if ranked.players[plan.members] != expected.players[plan.members] {
            report.failures.append("the score that was retried with its key didn't count exactly once")
        }
        if !plan.isOverload, report.scoresPerSecond < LaunchPlan.rateShareMin * Double(plan.rate) {
            report.failures.append("the rate of \(plan.rate) scores a second wasn't sustained")
        }
        report.failures += report.delays.compactMap(failure)
        return report
    }

    private func failure(of delay: LaunchReport.Delay) -> String? {
        if plan.isOverload, delay.project == .busy, delay.kind == .history { return nil }
        let subject = "\(delay.project): the \(delay.kind.rawValue)"
        let limit = delay.kind == .history ? plan.lagMax : plan.delayMax
        guard let longest = delay.max else { return "\(subject) was only measured during a failover" }
        return longest > limit ? "\(subject) exceeded \(limit) s" : nil
    }

    private func delays(of role: Studio.Role) -> [LaunchReport.Delay] {
        let samples = state.withLock { $0.samples }
        return ProbeSample.Kind.allCases.map { kind in
            let own = samples.filter { $0.role == role && $0.kind == kind }
            let usual = own.filter { !fleet.overlapsFailover($0.span) }.map(\.seconds).sorted()
            return LaunchReport.Delay(
                project: role, kind: kind, probes: own.count, median: usual.dropFirst(usual.count / 2).first,
                max: usual.last, failoverMax: own.filter { fleet.overlapsFailover($0.span) }.map(\.seconds).max())
        }
    }

    private func ranking(members: Int) throws -> (ScoreTotals, strangerCount: Int) {
        let client = client(of: busy)
        var (totals, strangerCount, cursor) = (ScoreTotals(members: members), 0, "")
        while true {
            let page = try RankingPage(response: client.send("GET", "/v1/leaderboards/xp/top?limit=1000\(cursor)"))
            for entry in page.entries {
                guard let member = totals.member(named: entry.user) else {
                    strangerCount += 1
                    continue
                }
                totals.add(entry.score, to: member)
            }
            guard let next = page.next else { return (totals, strangerCount) }
            cursor = "&cursor=\(next)"
        }
    }

    /// Exports the events from the first node that can.
    private func events(members: Int) throws -> EventAudit {
        let path = "/v1/events/export?format=csv&type=score.changed&leaderboard=xp"
        var problems: [String] = []
        for target in fleet.targets {
            do throws(HarnessError) {
                let connection = try Question(target)
                guard try connection.request("GET", path, headers: [bearer(busy.key)]) == 200 else {
                    throw HarnessError(try connection.message())
                }
                var audit = EventAudit(members: members)
                try connection.readMessage {
                    audit.read($0)
                    return true
                }
                return audit
            } catch {
                problems.append(error.description)
            }
        }
        throw HarnessError("can't export the events: \(problems.joined(separator: "; "))")
    }
}
