internal import Leaderboards
internal import StoragePorts

/// One page of JetStream's list of a stream's consumers.
struct ConsumerPage: Decodable {
    struct Configuration: Decodable {
        var name: String?
        /// Missing for ephemeral consumers, which are deleted after some time of inactivity.
        var durable_name: String?
        var filter_subject: String?
        var filter_subjects: [String]?
    }
    struct Sequences: Decodable { var stream_seq: UInt64? }
    struct Consumer: Decodable {
        var name: String?
        var config: Configuration?
        var ack_floor: Sequences?
        /// Not delivered yet.
        var num_pending: UInt64?
        /// Delivered, but not acknowledged.
        var num_ack_pending: UInt64?
    }

    var error: JetStreamAPI.Problem?
    var limit: Int?
    var consumers: [Consumer]?
    /// Consumers that didn't answer in time. They may also be in `consumers`, without their state.
    var missing: [String]?
    /// Consumers that can't run at the moment, with the reason.
    var offline: [String: String]?
}

extension ConsumerPage.Consumer {
    fileprivate var ownName: String? {
        [name, config?.name, config?.durable_name].compactMap { $0 }.first { !$0.isEmpty }
    }

    fileprivate func shards(in group: LogGroup) -> Set<ShardID>? {
        let filters = ([config?.filter_subject] + (config?.filter_subjects ?? [])).compactMap { $0 }.filter {
            !$0.isEmpty
        }
        let shards = filters.map { group.shard(of: $0) }
        // A filter that may match several shards counts as all.
        guard !filters.isEmpty, !shards.contains(nil) else { return nil }
        return Set(shards.compactMap { $0 })
    }
}

/// The whole list, put together from its pages.
///
/// Every page after the first must begin with the last name of the page before. If it doesn't, consumers were added or
/// removed in the meantime and one may have been skipped, so the list starts again. The `total` of the answers isn't
/// used: some servers report the size of the page.
struct ConsumerList {
    private let group: LogGroup
    private var offset = 0
    private var lastName: String?
    private var durables: [String: LogConsumer] = [:]
    /// The durable consumers with more than one filter subject.
    private(set) var withSeveralFilters: Set<String> = []

    enum Step: Equatable {
        case ask(offset: Int)
        case complete([LogConsumer])
        /// Start again from the first page.
        case again
        case tooMany
    }

    static let countMax = 4096
    /// JetStream's page size.
    private static let pageCount = 256

    init(of group: LogGroup) { self.group = group }

    mutating func take(_ page: ConsumerPage) -> Step {
        let unanswered = Set(page.missing ?? []).union((page.offline ?? [:]).keys)
        var names = unanswered
        var ephemerals: Set<String> = []
        for found in page.consumers ?? [] {
            guard let name = found.ownName else {
                // One that didn't answer; `missing` has its name.
                if unanswered.isEmpty { return .again }
                continue
            }
            names.insert(name)
            // Without a configuration it may be durable.
            if let config = found.config, config.durable_name?.isEmpty ?? true {
                ephemerals.insert(name)
                continue
            }
            durables[name] = consumer(name, found, hasAnswered: !unanswered.contains(name))
            if found.config?.filter_subjects?.count ?? 0 > 1 { withSeveralFilters.insert(name) }
        }
        for name in unanswered.subtracting(ephemerals) where durables[name] == nil {
            durables[name] = LogConsumer(name, floor: nil)
        }
        let sorted = names.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
        if let lastName, sorted.first != lastName { return .again }
        guard sorted.count >= page.limit ?? Self.pageCount, sorted.count > 1 else {
            return .complete(durables.values.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) })
        }
        lastName = sorted.last
        offset += sorted.count - 1
        return offset < Self.countMax ? .ask(offset: offset) : .tooMany
    }

    /// The consumers that would lose records if one of their shards were truncated: old servers have a bug with several
    /// filters. As long as the log has such a server, the position of these consumers counts as unknown, so their
    /// shards aren't truncated.
    ///
    /// - Parameter oldest: version of the log's oldest server; nil if a server was never reached
    static func held(_ withSeveralFilters: Set<String>, by oldest: ServerVersion?) -> Set<String> {
        guard let oldest, oldest >= .keepsSeveralFilters else { return withSeveralFilters }
        return []
    }

    private func consumer(_ name: String, _ found: ConsumerPage.Consumer, hasAnswered: Bool) -> LogConsumer {
        var consumer = LogConsumer(name, shards: found.shards(in: group), floor: nil)
        if hasAnswered, let sequence = found.ack_floor?.stream_seq {
            consumer.floor = LogPosition(sequence &+ 1)
            if let pending = found.num_pending, let acknowledging = found.num_ack_pending {
                consumer.unacknowledgedCount = pending &+ acknowledging
            }
        }
        return consumer
    }
}
