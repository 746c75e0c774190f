import Leaderboards
import LocalStorage
import ShardModel
import StoragePorts
import TestSupport

/// The outcomes that a log reported to its callers, to compare with the log after a restart.
struct LogHistory: Sendable {
    var acknowledged: [(position: LogPosition, record: EncodedRecord)] = []
    /// The log reported that it doesn't have the record.
    var refused: [EncodedRecord] = []
    /// The log reported an unknown outcome.
    var unknown: [EncodedRecord] = []
    var truncatedBelow = LogPosition.start

    /// The problems of a log, which must have every acknowledged record and no refused one.
    func problems(in log: SegmentedLog) -> [String] {
        var found: [LogPosition: [UInt8]] = [:]
        do throws(ReadError) {
            let first = log.recovery.firstPosition
            try log.forEachRecord(from: first) { position, bytes in
                found[position] = Array(bytes)
                return true
            }
        } catch {
            return ["reading fails: \(error)"]
        }
        var problems: [String] = []
        for (position, record) in acknowledged where position >= truncatedBelow {
            if let bytes = found.removeValue(forKey: position) {
                if bytes != record.bytes { problems.append("the record at \(position) was changed") }
            } else {
                problems.append("record \(record.number) of shard \(record.shard) at \(position) is lost")
            }
        }
        let allowed = unknown + acknowledged.map { $0.record }
        for (position, bytes) in found where !allowed.contains(where: { $0.bytes == bytes }) {
            problems.append("nobody was told of the record at \(position)")
        }
        return problems
    }
}

/// Opens a log, appends over several segments, truncates, closes, opens again and appends more, and notes all outcomes.
/// A fault ends it early.
struct LogScenario {
    private static let filler = (0..<900).map { UInt8(truncatingIfNeeded: $0 * 7) }

    var options: SegmentedLogOptions
    var guards = TestingGuards.all
    var seed: UInt64 = 1
    /// Whether to open a log again after a failure.
    var opensAgain = false

    static let directory = "/log"

    static var options: SegmentedLogOptions {
        var options = SegmentedLogOptions()
        options.segmentByteCount = 8192
        options.writeMethod = .plain
        // A single thread, for a fixed order of calls.
        options.preparesAhead = false
        options.verifyingThreads = 1
        return options
    }

    init(method: SegmentedLogOptions.WriteMethod = .plain) {
        options = Self.options
        options.writeMethod = method
    }

    func open(_ disk: SimulatedDisk) throws(LogOpenError) -> SegmentedLog {
        try SegmentedLog.open(directory: Self.directory, options: options, fileSystem: disk, guards: guards)
    }

    func run(on disk: SimulatedDisk) async -> LogHistory {
        var history = LogHistory()
        var random = SplitMix64(seed: seed)
        var chains = (0..<3).map { RecordChain(shard: ShardID(UInt16($0))) }
        var last: [LogPosition?] = [nil, nil, nil]
        for round in 0..<3 {
            guard let log = (try? open(disk)) ?? (opensAgain ? (try? open(disk)) : nil) else { return history }
            for step in 0..<8 {
                let index = step % chains.count
                let before = chains[index]
                let payload = Array(Self.filler.prefix(Int.random(in: 0...900, using: &random)))
                let record = chains[index].next(payload)
                do throws(AppendError) {
                    last[index] = try await log.append(record, after: last[index])
                    history.acknowledged.append((last[index]!, record))
                } catch {
                    switch error {
                    case .outcomeUnknown: history.unknown.append(record)
                    default: history.refused.append(record)
                    }
                    chains[index] = before
                    if error != .noSpace {
                        await log.close()
                        return history
                    }
                }
                if round == 1, step == 6 {
                    try? await log.truncate(below: last.compactMap { $0 }.min()!)
                    history.truncatedBelow = last.compactMap { $0 }.min()!
                }
            }
            await log.close()
        }
        return history
    }
}
