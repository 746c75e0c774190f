package import Leaderboards

/// A bonus or a penalty in the standings. It counts for all time, and in the seasons that contain its time.
package struct Adjustment: Hashable, Sendable, FieldCoded {
    package static let countMax = 10_000
    package static let countPerPlayerMax = 200
    package static let reasonByteCountMax = 200

    package var id: UInt64
    package var user: [UInt8]
    /// In `Thousandths` of the total's unit. They are added, so a penalty on times is positive.
    package var points: Int
    package var reason: String
    /// By the leaderboard's clock.
    package var at: Timestamp
    /// Its unit: it counts either in standings by sum, or in those by points. The shard decides.
    package var isOfSum = false

    package init(id: UInt64, user: [UInt8], points: Int, reason: String, at: Timestamp) {
        (self.id, self.user, self.points, self.reason, self.at) = (id, user, points, reason, at)
    }

    /// As the API writes it.
    package var idText: String {
        let digits = String(id, radix: 16)
        return "adj_" + String(repeating: "0", count: 16 - digits.count) + digits
    }

    package static func id(_ text: some StringProtocol) -> UInt64? {
        text.hasPrefix("adj_") ? UInt64(text.dropFirst(4), radix: 16) : nil
    }

    private var storedPoints: UInt64 { UInt64(bitPattern: Int64(points)) }

    package static let layout = Layout(
        { Self(id: $0, user: $1, points: Int(Int64(bitPattern: $2)), reason: $3, at: $4) }, .fixed(\.id),
        .bytes(\.user),
        .fixed(\.storedPoints), .text(\.reason), .time(\.at)
    ).then(.flag(\.isOfSum))
}

package struct AdjustmentPage: Sendable, FieldCoded {
    /// The oldest first.
    package var adjustments: [Adjustment]
    package var total: Int

    package init(adjustments: [Adjustment], total: Int) { (self.adjustments, self.total) = (adjustments, total) }

    package static let layout = Layout(Self.init, .value(\.adjustments), .count(\.total))
}
