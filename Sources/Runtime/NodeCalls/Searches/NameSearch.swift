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

    /// - Parameter isPublic: whether anonymous players are left out
    package init(
        for text: String, on leaderboard: LeaderboardDescription, _ board: BoardSelector,
        in service: any LeaderboardService, isPublic: Bool = false
    ) async {
        let key = leaderboard.key
        func named(_ entries: [Entry]) async throws(ServiceError) -> [Entry] {
            let users = entries.map(\.user)
            let found = try await service.currentProfiles(of: users, in: key.project)
            let shown = ShownProfiles(found, of: users, for: isPublic ? [] : nil)
            return entries.filter { !shown.conceals($0.user) }.map { $0.named(from: shown) }
        }
        do throws(ServiceError) {
            let isReversed = try await service.isShownReversed(leaderboard)
            if let prefix = GuestLabel.idPrefix(for: text) {
                let top =
                    isReversed
                    ? try await service.reversedPage(key, board, 0..<Self.scannedCountMax, ReadOptions())
                    : try await service.page(key, board, .from(offset: 0, limit: Self.scannedCountMax), ReadOptions())
                isPartial = top.value.total > Self.scannedCountMax
                let guests = top.value.entries.filter { $0.user.starts(with: prefix.utf8) }.prefix(Self.entryCountMax)
                entries = try await named(Array(guests))
                if !entries.isEmpty { return }
            }
            let profiles = try await service.profiles(matching: text, in: key.project, limit: Self.candidateCountMax)
            if profiles.isEmpty { return }
            let found = try await service.entries(key, board, users: profiles.map(\.user), ReadOptions()).value
            entries = try await named(found.entries.compactMap { isReversed ? $0?.reversed(in: found.total) : $0 })
        } catch {
            isUnavailable = true
        }
        let exact = entries.filter { $0.name?.lowercased() == text.lowercased() }
        entries = Array((exact.isEmpty ? entries : exact).sorted { $0.rank < $1.rank }.prefix(Self.entryCountMax))
    }

    /// Nil unless exactly one entry matches.
    package var only: Entry? { entries.count == 1 ? entries[0] : nil }
}
