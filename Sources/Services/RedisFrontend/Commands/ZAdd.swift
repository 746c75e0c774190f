/// `ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]`
struct ZAdd: Equatable, Sendable {
    let key: Argument
    let condition: Condition
    let comparison: Comparison
    let reply: Reply
    /// At least one; exactly one if `reply` is `.newScore`.
    let entries: [Entry]

    /// Which members may change.
    enum Condition: Sendable { case always, onlyNew, onlyExisting }

    /// How the new score of an existing member must compare with its old one. New members are always added.
    enum Comparison: Sendable { case any, greater, less }

    /// What the reply contains. `.newScore` (INCR) also makes the score an increment, and overrides CH.
    enum Reply: Sendable { case addedCount, changedCount, newScore }

    struct Entry: Equatable, Sendable {
        let score: Double
        /// The score as the client wrote it.
        let text: Argument
        let member: Argument
    }
}

extension ZAdd {
    init(_ arguments: Arguments) throws(CommandError) {
        var (nx, xx, gt, lt, ch, incr) = (false, false, false, false, false, false)
        var reader = ArgumentReader(arguments: arguments, position: 2)
        options: while !reader.isAtEnd {
            switch true {
            case reader.take("nx"): nx = true
            case reader.take("xx"): xx = true
            case reader.take("gt"): gt = true
            case reader.take("lt"): lt = true
            case reader.take("ch"): ch = true
            case reader.take("incr"): incr = true
            default: break options
            }
        }
        let pairs = reader.position..<arguments.count
        guard !pairs.isEmpty, pairs.count.isMultiple(of: 2) else { throw .syntax }
        if nx && xx { throw CommandError("ERR XX and NX options at the same time are not compatible") }
        if (gt && nx) || (lt && nx) || (gt && lt) {
            throw CommandError("ERR GT, LT, and/or NX options at the same time are not compatible")
        }
        if incr && pairs.count > 2 { throw CommandError("ERR INCR option supports a single increment-element pair") }

        key = arguments[1]
        condition = nx ? .onlyNew : xx ? .onlyExisting : .always
        comparison = gt ? .greater : lt ? .less : .any
        reply = incr ? .newScore : ch ? .changedCount : .addedCount
        entries = try stride(from: pairs.lowerBound, to: pairs.upperBound, by: 2).map { index throws(CommandError) in
            Entry(score: try arguments[index].double(), text: arguments[index], member: arguments[index + 1])
        }
    }
}
