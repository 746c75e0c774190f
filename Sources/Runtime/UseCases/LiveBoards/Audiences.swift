internal import NodeCalls
internal import ShardModel

/// Everybody who watches, in audiences that take turns. So pages go out evenly, instead of all at one moment in which
/// scores would have to wait.
struct Audiences {
    /// The number of turns. Each audience has one of them.
    static let turnCount = 100
    static let seatCountMax = 100

    private var turns = [[Int: Audience]](repeating: [:], count: turnCount)
    private var busyTurns: Set<Int> = []
    /// The audiences of each page.
    private var numbers: [String: [Int]] = [:]
    private var nextNumber = 0

    subscript(number: Int) -> Audience? {
        get { turns[number % Self.turnCount][number] }
        _modify { yield &turns[number % Self.turnCount][number] }
    }

    /// Finds a seat for a watcher, and returns the audience's number.
    ///
    /// - Parameter page: as it is now
    mutating func add(_ seat: Audience.Seat, to source: LiveSource, _ page: Positioned<Page>) -> Int {
        if let number = numbers[source.name]?.first(where: { self[$0]!.seats.count < Self.seatCountMax }) {
            self[number]!.add(seat)
            return number
        }
        let number = nextNumber
        nextNumber += 1
        self[number] = Audience(source, page)
        self[number]!.add(seat)
        numbers[source.name, default: []].append(number)
        return number
    }

    mutating func remove(_ watcher: Watcher, from number: Int) {
        self[number]?.remove(watcher)
        guard let audience = self[number], audience.seats.isEmpty else { return }
        self[number] = nil
        numbers[audience.source.name]?.removeAll { $0 == number }
        if numbers[audience.source.name]?.isEmpty == true { numbers[audience.source.name] = nil }
    }

    /// The audiences whose turn it is, but for those that rest. None while their last turn goes on.
    mutating func begin(_ turn: Int, evenResting: Bool = false) -> [Int] {
        if turns[turn].isEmpty || busyTurns.contains(turn) { return [] }
        var due: [Int] = []
        for number in Array(turns[turn].keys) where !turns[turn][number]!.passTurn() || evenResting {
            due.append(number)
        }
        if !due.isEmpty { busyTurns.insert(turn) }
        return due
    }

    mutating func end(_ turn: Int) { busyTurns.remove(turn) }

    func seatCount(of numbers: [Int]) -> Int { numbers.reduce(0) { $0 + (self[$1]?.seats.count ?? 0) } }

    /// How many turns there are until the next one that somebody has.
    func turnsToNext(after turn: Int) -> Int {
        (1..<Self.turnCount).first { !turns[(turn + $0) % Self.turnCount].isEmpty } ?? Self.turnCount
    }
}
