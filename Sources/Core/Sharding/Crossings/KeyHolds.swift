package import Leaderboards

/// The keys that crossings have to themselves for a moment. Other commands wait for them.
///
/// Only the owner's memory has holds, and they lapse: nothing that is stored depends on them.
package struct KeyHolds {
    private struct Hold {
        let holder: UInt64
        let end: Timestamp
    }

    /// How long a hold lasts unless it is renewed.
    package static let term = Duration.seconds(5)

    private var holds: [LeaderboardKey: Hold] = [:]
    /// Whether keys became free since the last `takeNews`.
    private var hasNews = false

    package var isEmpty: Bool { holds.isEmpty }

    /// Whether somebody else has the key.
    package func bars(_ key: LeaderboardKey, for holder: UInt64? = nil) -> Bool {
        !holds.isEmpty && holds[key].map { $0.holder != holder } ?? false
    }

    /// Precondition: none of them is barred.
    package mutating func take(_ keys: [LeaderboardKey], for holder: UInt64, at now: Timestamp) {
        for key in keys { holds[key] = Hold(holder: holder, end: now.advanced(by: Self.term)) }
    }

    package mutating func release(_ keys: [LeaderboardKey], of holder: UInt64) {
        for key in keys where holds[key]?.holder == holder { (holds[key], hasNews) = (nil, true) }
    }

    package mutating func dropLapsed(at now: Timestamp) {
        for (key, hold) in holds where hold.end <= now { (holds[key], hasNews) = (nil, true) }
    }

    package mutating func takeNews() -> Bool { exchange(&hasNews, with: false) }
}
