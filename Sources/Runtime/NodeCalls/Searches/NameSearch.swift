import Events
import Leaderboards
package import ShardModel

/// The visible entries of a ranking whose player's name, guest label or id begins with a text, as people search on a page.
package struct NameSearch: Sendable {
    /// With their names. Only exact matches, if there are any.
    package private(set) var entries: [Entry] = []
    /// The profiles couldn't be read, which must not fail the page.
    package private(set) var isUnavailable = false
    /// The text is a guest's label, and the ranking has more entries than were searched for it.
    package private(set) var isPartial = false

    package static let partialHint = "This guest isn’t among the first 1,000. Search for their full id."
    /// Guests without a name are in no index.
    private static let scannedCountMax = 1000
    private static let candidateCountMax = 100
    private static let entryCountMax = 10

    package init() {}

    package init(
        for text: String, on leaderboard: LeaderboardDescription, _ board: BoardSelector,
        in service: any LeaderboardService
    ) async {
        let key = leaderboard.key
        do throws(ServiceError) {
            let isReversed = try await service.isShownReversed(leaderboard)
            if let prefix = GuestLabel.idPrefix(for: text) {
                let top =
                    isReversed
                    ? try await service.reversedPage(key, board, 0..<Self.scannedCountMax, ReadOptions())
                    : try await service.page(key, board, .from(offset: 0, limit: Self.scannedCountMax), ReadOptions())
                isPartial = top.value.total > Self.scannedCountMax
                let guests = top.value.entries.filter { $0.user.starts(with: prefix.utf8) }.prefix(Self.entryCountMax)
                let names = try await service.currentNames(of: guests.map(\.user), in: key.project)
                entries = guests.map { $0.named(from: names) }
                if !entries.isEmpty { return }
            }
            let profiles = try await service.profiles(matching: text, in: key.project, limit: Self.candidateCountMax)
            if profiles.isEmpty { return }
            let found = try await service.entries(key, board, users: profiles.map(\.user), ReadOptions()).value
            for (profile, entry) in zip(profiles, found.entries) {
                guard var entry else { continue }
                entry.name = profile.name
                entries.append(isReversed ? entry.reversed(in: found.total) : entry)
            }
        } catch {
            isUnavailable = true
        }
        let exact = entries.filter { $0.name?.lowercased() == text.lowercased() }
        entries = Array((exact.isEmpty ? entries : exact).sorted { $0.rank < $1.rank }.prefix(Self.entryCountMax))
    }

    /// Nil unless exactly one entry matches.
    package var only: Entry? { entries.count == 1 ? entries[0] : nil }
}
