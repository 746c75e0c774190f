package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks whether a submission may be sent again: the leaderboard's name, run the request key, u32 the seconds since it was first
/// sent, and u8 1 only if it has an operator of its own. The answer is 1, or 0 if it might count twice. It is 2 if it
/// can't count twice, but might bring back a struck score.
package struct RepetitionQuestion: LeaderboardQuestion, Hashable {
    package static let operation: PeerOperation = "may-repeat"

    package var key: LeaderboardKey
    package var requestKey: [UInt8]
    package var ageSeconds: UInt32
    package var isOverriding = false

    package init(_ key: LeaderboardKey, requestKey: [UInt8], ageSeconds: UInt32) {
        self.key = key
        self.requestKey = requestKey
        self.ageSeconds = ageSeconds
    }

    package var lookedUpKey: [UInt8]? { requestKey }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PeerNumber {
        func mayRepeat(onlyIfRemembered isStrict: Bool) throws(Refusal) -> Bool {
            try shard.idempotencyKeys.mayRepeat(
                requestKey, sentAgo: .seconds(ageSeconds), isOverriding: isStrict, to: key, now: now)
        }
        guard try mayRepeat(onlyIfRemembered: isOverriding) else { return PeerNumber(0) }
        guard try shard.strikes.hasStrikes(on: key, now: now) else { return PeerNumber(1) }
        return PeerNumber(try mayRepeat(onlyIfRemembered: true) ? 1 : 2)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(requestKey)
        writer.write(ageSeconds)
        if isOverriding { writer.write(flag: true) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        requestKey = try reader.readArray()
        ageSeconds = try reader.read()
        isOverriding = !reader.isAtEnd
        if isOverriding, try !reader.readFlag() { throw .invalid("flag") }
    }
}
