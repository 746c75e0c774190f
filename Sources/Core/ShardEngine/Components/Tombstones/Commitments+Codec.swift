import ShardModel

extension Commitments: FieldCoded {
    static let layout = Layout(
        Self.init, .fixed(\.incarnation), .optionalTime(\.deletedAt), .fixed(\.clockOffsetMilliseconds),
        .value(\.banned), .value(\.strikes), .value(\.seasons), .value(\.dropped),
        .optional(\.bannedNames, of: .list(\.self, of: .bytes(\.self))))
}

extension Commitments.Strike: FieldCoded {
    static let layout = Layout(Self.init, .value(\.id), .value(\.player), .time(\.receivedAt))
}

extension Commitments.PaidSeason: FieldCoded {
    static let layout = Layout(
        { (name, end, content, rewards, claims, result: StoredResult?) in
            Self(
                name: name, end: end, content: content, rewardsChecksum: rewards, claimsChecksum: claims,
                encodedResult: result?.encoded)
        },
        .value(\.name), .time(\.end), .value(\.content), .fixed(\.rewardsChecksum), .fixed(\.claimsChecksum),
        .optional(\.result))
}

extension Commitments.DroppedSeasons: FieldCoded {
    static let layout = Layout(Self.init, .text(\.window), .time(\.end))
}
