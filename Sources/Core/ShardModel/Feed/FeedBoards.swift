package import Leaderboards

/// The facts that the feed needs about a leaderboard, which records only name by its number.
package struct FeedBoard: Hashable, Sendable {
    package var key: LeaderboardKey
    fileprivate var form: Form

    /// A definition takes a kilobyte, so leaderboards with equal ones share it.
    fileprivate final class Form: Hashable, Sendable {
        let definition: LeaderboardDefinition
        let types: [Column.ValueType]

        init(_ definition: LeaderboardDefinition) {
            self.definition = definition
            types = definition.columns.map(\.type)
        }

        static func == (left: Form, right: Form) -> Bool { left === right || left.definition == right.definition }
        func hash(into hasher: inout Hasher) { hasher.combine(definition) }
    }

    package init(key: LeaderboardKey, definition: LeaderboardDefinition) {
        self.key = key
        form = Form(definition)
    }

    package var definition: LeaderboardDefinition { form.definition }
    package var types: [Column.ValueType] { form.types }

    /// The definition in the layout of `LeaderboardDefinition+Codec`.
    package var encodedDefinition: [UInt8] { definition.encoded }

    package init(key: LeaderboardKey, encodedDefinition bytes: [UInt8]) throws(ByteReader.Problem) {
        self.init(key: key, definition: try .decode(bytes))
    }

    /// Whether its events are told. Parts of leaderboards have none of their own: the whole has them.
    package var hasEvents: Bool { key.kind.policy.events != .never }
}

/// The leaderboards of a shard as of a place in its log, as far as they were looked up.
///
/// Plain sorted sets aren't kept, since the operations of adopted ones name their keys.
package struct FeedBoards: Sendable {
    package struct Change: Hashable, Sendable {
        package var number: UInt32
        /// Nil if the leaderboard was deleted.
        package var board: FeedBoard?

        package init(number: UInt32, board: FeedBoard?) {
            self.number = number
            self.board = board
        }
    }

    /// Above either of these, everything is forgotten, and looked up again when it is needed.
    package static let countMax = 4096
    package static let definitionCountMax = 512

    /// The value is nil for plain sorted sets and for deleted leaderboards.
    package private(set) var known: [UInt32: FeedBoard?] = [:]
    private var forms: Set<FeedBoard.Form> = []
    /// In order. They must be stored with the place in the log.
    private var changes: [Change] = []

    package init() {}

    /// - Parameter board: nil if there is none with events
    package mutating func learn(_ number: UInt32, _ board: FeedBoard?) {
        var board = board
        if let form = board?.form { board?.form = forms.insert(form).memberAfterInsert }
        known[number] = .some(board)
    }

    package var hasChanges: Bool { !changes.isEmpty }
    package var changeCount: Int { changes.count }

    /// The changes since the last call. Precondition of forgetting: they have been stored.
    package mutating func takeChanges() -> [Change] { exchange(&changes, with: []) }

    package mutating func forgetIfMany() {
        if known.count > Self.countMax || forms.count > Self.definitionCountMax { (known, forms) = ([:], []) }
        // Replaced definitions, for which nobody pays.
        if forms.count > known.count { forms = Set(known.values.compactMap { $0?.form }) }
    }

    package func isKnown(_ number: UInt32) -> Bool { known[number] != nil }

    package mutating func change(_ number: UInt32, to board: FeedBoard?) {
        learn(number, board)
        changes.append(Change(number: number, board: board))
    }
}
