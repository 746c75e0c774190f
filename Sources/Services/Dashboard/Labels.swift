import AsyncIO
import ControlPlane
import Events
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import Synchronization
import UseCases

/// The names of the players and the definitions of the leaderboards that one page mentions.
///
/// Rendering does no I/O, so a lookup that misses is only noted. `loadLabels` then fetches all misses in one batch, and
/// the page is rendered again. No page has to list in advance whom it mentions.
final class Labels: Sendable {
    fileprivate struct Known {
        /// By bytes, because ids that Swift takes for equal texts are different players.
        var names: [[UInt8]: String] = [:]
        var definitions: [String: LeaderboardDefinition] = [:]
        var missedUsers: Set<[UInt8]> = []
        var missedBoards: Set<String> = []
    }

    fileprivate let known = Mutex(Known())

    func name(of user: [UInt8]) -> String? {
        known.withLock { known in
            if known.names[user] == nil { known.missedUsers.insert(user) }
            return known.names[user]
        }
    }

    func definition(of id: String) -> LeaderboardDefinition? {
        known.withLock { known in
            if known.definitions[id] == nil, LeaderboardDefinition.isID(id.utf8) { known.missedBoards.insert(id) }
            return known.definitions[id]
        }
    }

    func remember(_ boards: [LeaderboardDescription]) {
        known.withLock { known in
            for board in boards { known.definitions[board.key.id] = board.definition }
        }
    }
}

extension RequestContext {
    /// Returns whether anything was found that the last rendering lacked.
    func loadLabels() async -> Bool {
        let wanted = state.labels.known.withLock { $0 }
        guard let project = state.project, !(wanted.missedUsers.isEmpty && wanted.missedBoards.isEmpty) else {
            return false
        }
        let names = await actions.names.names(of: Array(wanted.missedUsers), in: project.id.text)
        // A leaderboard that is deleted or unavailable is shown by its id.
        let described: [LeaderboardDescription?] = await Array(wanted.missedBoards).concurrentMap { id in
            try? await service.describe(key(id)).value
        }
        let boards = described.compactMap(\.self)
        state.labels.known.withLock { $0.names = names }
        state.labels.remember(boards)
        return !names.isEmpty || boards.contains { $0.definition.title != nil || !$0.definition.notations.isEmpty }
    }
}

extension RequestScoped {
    func displayName(of user: String) -> String? { playerName(user).flatMap { state.labels.name(of: $0) } }

    /// The player's name, or else their guest label or id.
    func playerLabel(_ user: String) -> String { displayName(of: user) ?? GuestLabel.text(for: user) }

    /// The leaderboard's title, or else its id.
    func boardLabel(_ id: String) -> HTML {
        guard let title = state.labels.definition(of: id)?.title else { return "\(id)" }
        return "<bdi>\(title)</bdi>"
    }

    func boardLabels(_ ids: [String]) -> [HTML] {
        ids.enumerated().map { index, id -> HTML in index == 0 ? boardLabel(id) : ", \(boardLabel(id))" }
    }

    /// For the leaderboard's first column.
    func formatter(ofBoard id: String) -> ValueFormatter {
        state.labels.definition(of: id)?.formatter() ?? ValueFormatter()
    }

    /// The label of the leaderboard in the path.
    var thisBoard: HTML { boardLabel(id) }
    /// The same as plain text, for a page's title.
    var thisBoardText: String { state.labels.definition(of: id)?.title ?? id }
}
