internal import Leaderboards
package import ShardModel

/// Operations that a parent has logged since the checkpoint from which it filled a child. The child applies them as a
/// follower would, so writes pause only for the last few, however large their leaderboards are.
///
/// `named` says for each leaderboard that they name whether its key or definition may have changed. `nextNumber` is the
/// parent's next leaderboard number.
package struct Relay: FieldCoded {
    var payloads: [[UInt8]] = []
    var named: [UInt32: Bool] = [:]
    /// Only the last relay has them.
    var fingerprints: [UInt32: UInt64] = [:]
    var nextNumber: UInt32 = 1

    init() {}

    package static let layout = Layout(Self.init).then(
        .list(\.payloads, of: .bytes(\.self)), .dictionary(\.named, .fixed(\.self), .flag(\.self)),
        .dictionary(\.fingerprints, .fixed(\.self), .fixed(\.self)), .fixed(\.nextNumber))
}

extension Shard {
    /// The relay that an operation completes, if any.
    func relay(in operation: MoveOperation) throws -> Relay? {
        guard case .relay(_, let offset, let last) = operation else { return nil }
        return try Relay.decode(offset == 0 ? last : (moves.parcel?.bytes ?? []) + last)
    }

    /// Returns the outcome. After an error the contents are undefined until the next attempt empties the shard.
    func apply(_ relay: Relay, _ load: Load, _ list: List, _ read: Read) throws -> [UInt8] {
        var (ownTime, ownNumber) = (time, nextNumber)
        let record = exchange(&recordInTheMaking, with: 0)
        defer {
            (time, nextNumber, recordInTheMaking) = (ownTime, ownNumber, record)
            // The parent has counted these operations.
            for account in usage.all { account.counters = UsageCounters() }
        }
        time = Timestamp(milliseconds: .min)
        for payload in relay.payloads {
            try payload.withUnsafeBytes { try apply(payload: $0, loading: load, listing: list, reading: read) }
        }
        for (number, hash) in relay.fingerprints {
            try require(number, load)
            guard residentLeaderboard(number).fingerprint.low == hash else {
                throw ReplayError.outcomeDiffers("relayed leaderboard \(number)")
            }
        }
        let redefined = relay.named.filter(\.value).keys.sorted()
        var present: [Leaderboard] = []
        for number in redefined where leaderboards[number] != nil {
            try require(number, load)
            present.append(residentLeaderboard(number))
        }
        (ownTime, ownNumber) = (max(ownTime, time), max(ownNumber, relay.nextNumber))
        (moves.parcel, isDirty) = (nil, true)
        return ArrivedBoards.encode(present.sorted { $0.key < $1.key }, clearing: redefined)
    }
}
