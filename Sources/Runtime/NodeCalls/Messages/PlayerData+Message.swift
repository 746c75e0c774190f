import Leaderboards
package import ShardModel

extension PlayerData: FieldCoded {
    package static let layout = Layout(Self.init).then(
        .flag(\.isHidden), .dictionary(\.dimensions, .text(\.self), .text(\.self)), .value(\.rows), .optional(\.seat),
        .dictionary(\.leagueMoves, .text(\.self), .text(\.self)), .value(\.claims), .value(\.strikes),
        .value(\.reviews), .optionalTime(\.excludedUntil), .value(\.unread))
}

extension PlayerData.Source: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.key), .value(\.board))
}

extension PlayerData.Row: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.board), .value(\.entry)).then(
        .flag(\.isClosed), .flag(\.isDraft), .dictionary(\.dimensions, .text(\.self), .text(\.self)))
}

extension PlayerData.Seat: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.season), .time(\.joinedAt)).then(
        .optionalText(\.league), .optionalCount(\.cohort), .count(\.usedAttempts), .count(\.extraAttempts))
}

extension PlayerData.SeasonClaim: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.season), .value(\.claim))
}
