/// Selects leaderboards of a project by their ids. A pattern that ends in `*` selects all with this prefix.
struct LeaderboardFilter: Hashable, Sendable {
    private let exact: Set<[UInt8]>
    private let prefixes: [[UInt8]]

    init(_ patterns: [String]) {
        exact = Set(patterns.filter { $0.utf8.last != star }.map { Array($0.utf8) })
        prefixes = patterns.filter { $0.utf8.last == star }.map { Array($0.utf8.dropLast()) }
    }

    var isEmpty: Bool { exact.isEmpty && prefixes.isEmpty }

    /// Without their stars, in the order of ids.
    var patterns: [(stem: String, isPrefix: Bool)] {
        let all = prefixes.map { ($0, true) } + exact.map { ($0, false) }
        return all.map { (String(decoding: $0.0, as: UTF8.self), $0.1) }.sorted { $0.0 < $1.0 }
    }

    func includes(_ id: some Collection<UInt8>) -> Bool {
        if prefixes.contains(where: { id.starts(with: $0) }) { return true }
        return !exact.isEmpty && exact.contains(Array(id))
    }
}

private let star = UInt8(ascii: "*")
