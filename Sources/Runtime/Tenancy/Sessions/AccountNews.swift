package import ControlPlane
internal import Leaderboards
package import ShardModel
internal import Synchronization

/// The states of a guest or a login, and of the logins that were linked to them, after an erasure.
package struct AccountNews: FieldCoded {
    package typealias Messenger = @Sendable (AccountNews) async -> Bool

    private let project: String
    private var ids: [String] = []
    private var states: [AccountState] = []

    package init(project: ProjectID) { self.project = project.text }

    private init(_ project: String) { self.project = project }

    package mutating func add(_ state: AccountState, of id: String) {
        ids.append(id)
        states.append(state)
    }

    fileprivate func forEach(_ body: (AccountState, [UInt8], ProjectID) -> Void) {
        guard let project = ProjectID(project) else { return }
        for (id, state) in zip(ids, states) { body(state, Array(id.utf8), project) }
    }

    package static let layout = Layout({ Self($0) }, .text(\.project)).then(.texts(\.ids), .value(\.states))
}

extension Gatekeeper {
    /// - Parameter messenger: returns whether all other nodes have called `note`
    package func spreadAccountNews(by messenger: @escaping AccountNews.Messenger) {
        accountMessenger.withLock { $0 = messenger }
    }

    package func note(_ news: AccountNews) { news.forEach { note($0, of: $1, in: $2) } }

    /// Returns once no node's cache admits the former tokens. The shards' fences don't suffice: a handover loses them.
    package func spread(_ news: AccountNews) async {
        guard let messenger = accountMessenger.withLock({ $0 }), await !messenger(news) else { return }
        try? await Task.sleep(for: .nanoseconds(Self.accountNanosecondsMax))
    }
}
