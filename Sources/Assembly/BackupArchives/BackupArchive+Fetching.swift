import AsyncIO
package import BackupStorage
package import Leaderboards
import StoragePorts

extension BackupArchive {
    /// Replaces `directory` with an ordinary backup that covers `time`, or the end of the archive.
    ///
    /// - Parameter timeline: nil for the latest one that covers the time, provided that it has no rival
    @discardableResult
    package func fetch(
        to directory: BackupDirectory, at time: Timestamp? = nil, timeline: Int? = nil,
        say: @escaping @Sendable (String) -> Void
    ) async throws -> BackupManifest {
        let all = try await contents { say("Warning: \($0)") }
        let choice = TimelineChoice(location: location, all: all)
        let chosen = try choice.choose(at: time, timeline: timeline)
        if timeline == nil, chosen.number > 1 { try await translated { try await requireUndisputed(chosen.number) } }
        if timeline == nil, time == nil { try await warnOfMissingBase(among: all, say) }
        let latestEnd = chosen.replacementTime(among: all) ?? MachineTime.now
        let advice = choice.adviceOnDoubt(about: chosen, at: time)
        let onDoubt: @Sendable (String) throws -> Void = { doubt in
            guard timeline == nil else { return say("Warning: \(doubt).") }
            throw BackupError.refused("\(doubt). \(advice)")
        }
        if let time, let doubt = chosen.end?.lags?.compactMap({ $0.doubt(at: time) }).first { try onDoubt(doubt) }
        let check = time.map { ClockCheck(time: $0.milliseconds, latestEnd: latestEnd, onDoubt: onDoubt) }
        var bases = Self.candidates(in: chosen, at: time)[...]
        while let base = bases.popFirst() {
            say("Using timeline \(chosen.number) and its base of \(Timestamp(milliseconds: base.time)).")
            do {
                try await translated { try await download(base, to: directory, say: say) }
            } catch BackupError.damaged(let reason) where !bases.isEmpty {
                say("Warning: that base is damaged: \(reason)")
                continue
            }
            return try await translated { try await extend(base, in: directory, to: time, check: check, say: say) }
        }
        throw BackupError.refused("\(location) has no backup")
    }

    /// Downloads the newest base and its segments into `directory`, and replays them. Unlike `fetch`, any damage is an error.
    package func verify(
        in directory: BackupDirectory, at time: Timestamp?, timeline: Int?, say: @escaping @Sendable (String) -> Void
    ) async throws -> BackupManifest {
        let all = try await contents { throw BackupError.damaged($0) }
        let bases = try TimelineChoice(location: location, all: all).choose(at: time, timeline: timeline).bases
        let base = bases.last { $0.time <= time?.milliseconds ?? .max } ?? bases[0]
        let manifest = try await fetch(base, to: directory, at: time, say: say)
        return try BackupVerification(directory: directory, say: say).run(manifest)
    }

    package func fetch(
        _ base: ArchiveBase, to directory: BackupDirectory, at time: Timestamp?,
        say: @escaping @Sendable (String) -> Void
    ) async throws -> BackupManifest {
        try await translated {
            try await download(base, to: directory, say: say)
            return try await extend(base, in: directory, to: time, say: say)
        }
    }

    private func warnOfMissingBase(among all: [ArchiveTimeline], _ say: (String) -> Void) async throws {
        let newest = try await translated { try await timelines().last }
        if let newest, all.allSatisfy({ $0.number < newest }) {
            say("Warning: timeline \(newest) has no base, so its changes can't be restored.")
        }
    }

    /// The best base first.
    private static func candidates(in timeline: ArchiveTimeline, at time: Timestamp?) -> [ArchiveBase] {
        let limit = time?.milliseconds ?? .max
        func rank(_ base: ArchiveBase) -> Int { base.isDamaged ? 0 : base.time > limit - SegmentReplay.margin ? 1 : 2 }
        return timeline.bases.filter { $0.time <= limit }.sorted { (rank($0), $0.time) > (rank($1), $1.time) }
    }

    private func extend(
        _ base: ArchiveBase, in directory: BackupDirectory, to time: Timestamp?, check: ClockCheck? = nil,
        say: @escaping @Sendable (String) -> Void
    ) async throws -> BackupManifest {
        var replay = try SegmentReplay(base, in: directory, to: time?.milliseconds, check: check)
        do {
            for span in base.inheritance?.spans ?? [] { try await apply(span, andLater: false, to: &replay, say) }
            try await apply(
                SegmentSpan(timeline: base.timeline, segments: base.segments), andLater: true, to: &replay, say)
        } catch BackupError.damaged(let reason) {
            guard let until = replay.until else { throw BackupError.damaged(reason) }
            guard let time, time.milliseconds <= until else {
                throw BackupError.damaged(
                    "\(reason); the backup is intact up to --at \(Timestamp(milliseconds: until))")
            }
        }
        return try replay.commit()
    }

    /// Downloads up to 32 segments or 32 MiB at once, while it applies those before them.
    private func apply(
        _ span: SegmentSpan, andLater: Bool, to replay: inout SegmentReplay, _ say: @escaping @Sendable (String) -> Void
    ) async throws {
        var next = span.segments.lowerBound
        let objects = try await store.list(
            prefix: Self.prefix(ofTimeline: span.timeline) + "log/",
            after: Self.key(ofSegment: next - 1, in: span.timeline))
        var sizes: [Int: Int] = [:]
        for object in objects {
            guard let number = Self.segmentNumber(of: object), andLater || span.segments.contains(number) else {
                continue
            }
            sizes[number] = object.byteCount
        }
        let progress = TransferProgress("Log", total: sizes.values.reduce(0, +), say: say)
        let last = max(sizes.keys.max() ?? 0, span.segments.upperBound)
        var results: [Result<ArchiveSegment, any Error>] = []
        while next <= last || !results.isEmpty, !replay.isComplete {
            let first = next
            var byteCount = 0
            while next <= last, next - first < 32, byteCount < 32 << 20 {
                byteCount += sizes[next] ?? 0
                next += 1
            }
            let numbers = first..<next
            async let following = segments(numbers, in: span.timeline)
            for result in results where !replay.isComplete { try replay.apply(result.get()) }
            if replay.isComplete { return }
            results = await following
            try Task.checkCancellation()
            if !numbers.isEmpty { progress.add(byteCount) }
        }
    }

    private func segments(_ numbers: Range<Int>, in timeline: Int) async -> [Result<ArchiveSegment, any Error>] {
        await numbers.concurrentResults { try await segment($0, in: timeline) }
    }
}
