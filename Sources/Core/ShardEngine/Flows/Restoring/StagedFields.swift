import Leaderboards
package import ShardModel

/// A page of a large hash or set. Pages collect under a hidden key, which the commit only renames, so no step is long.
package struct StagedFields: FieldCoded {
    private static let countMax = 2000
    private static let byteCountTarget = 48 << 10
    /// The pages of a killed run expire after this time.
    fileprivate static let lifetime = Duration.seconds(600)

    let label: ParcelLabel
    let kind: ValueKind
    /// The number of fields in earlier pages.
    let offset: Int
    var fields: [ValueField] = []

    /// Returns no pages for a small value. The rest are the fields that are too long for a page.
    static func split(_ value: StoredValue, for label: ParcelLabel) -> (pages: [StagedFields], rest: [ValueField]) {
        guard value.kind != .string, value.count > countMax else { return ([], []) }
        var (pages, rest) = ([StagedFields](), [ValueField]())
        var (offset, byteCount) = (0, byteCountTarget)
        for field in value.fields {
            let size = field.name.count + field.value.count
            guard size <= byteCountTarget else {
                rest.append(field)
                continue
            }
            if byteCount >= byteCountTarget || pages.last?.fields.count == countMax {
                pages.append(StagedFields(label: label, kind: value.kind, offset: offset))
                byteCount = 0
            }
            pages[pages.count - 1].fields.append(field)
            offset += 1
            byteCount += size
        }
        return (pages, rest)
    }

    package static let layout = Layout(
        Self.init, .value(\.label), .enumCase(\.kind), .count(\.offset), .value(\.fields)
    )
    .checking("kind of value") { $0.kind != .string }
    .checking("fields of a page") { (1...countMax).contains($0.fields.count) }
}

extension PartialRestore {
    /// Precondition: the project's value store is in memory, if it exists.
    func stage(_ page: StagedFields, for key: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let limit = shard.settings.records.commandByteCountMax
        guard page.encoded.count <= limit else { throw .limitReached(what: "bytes of a page of fields", limit: limit) }
        let hidden = key.hidden(.restored, page.label.number)
        let count: Int = shard.values.value(hidden, at: record.time)?.count ?? 0
        guard count == page.offset else { throw .objection(.busy) }
        try shard.requireRoomForLeaderboard(in: key.project)
        shard.values.change(hidden, .putFields(page.kind, page.fields), seed: seed, into: &record)
        shard.values.change(
            hidden, .setDeadline(record.time.advanced(by: StagedFields.lifetime)), seed: seed, into: &record)
    }

    /// False if pages have expired or were flushed.
    func hasStagedFields(of parcel: RestoreParcel, in project: String, at now: Timestamp) -> Bool {
        parcel.values.allSatisfy { operation in
            let key = LeaderboardKey(project: project, id: operation.id)
            return !key.isHidden || shard.values.value(key, at: now) != nil
        }
    }
}
