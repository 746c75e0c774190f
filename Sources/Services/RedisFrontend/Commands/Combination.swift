internal import ShardEngine

/// The union, intersection or difference of several sorted sets (or sets, whose scores are then 1).
///
/// Redis looks up every source before it reads the options: the executor first checks the types of the keys, then calls
/// `options.get()`. The destination may have any type.
struct Combination: Equatable, Sendable {
    let operation: SetAlgebra.Operation
    let keys: ArgumentList
    let options: Result<Options, CommandError>

    /// What happens to the result. Determines which options are allowed.
    enum Reply: Sendable { case members, stored, cardinality }

    struct Options: Equatable, Sendable {
        /// One per key; nil if all are 1.
        fileprivate(set) var weights: [Double]?
        fileprivate(set) var aggregate = SetAlgebra.Aggregate.sum
        fileprivate(set) var withScores = false
        /// Where ZINTERCARD stops counting; 0 for no limit.
        fileprivate(set) var limit = 0
    }

    func algebra(_ options: Options) -> SetAlgebra {
        SetAlgebra(operation, aggregate: options.aggregate, weights: options.weights)
    }
}

extension Combination {
    /// `[destination] numkeys key [key ...] [options]`
    init(_ name: CommandName, _ arguments: Arguments, reply: Reply) throws(CommandError) {
        let countIndex = reply == .stored ? 2 : 1
        let keysStart = countIndex + 1
        let keyCount = try arguments[countIndex].integer()
        guard keyCount >= 1 else { throw .noInputKeys(name) }
        guard keyCount <= arguments.count - keysStart else { throw .syntax }
        operation = name.setOperation
        keys = arguments[keysStart..<keysStart + keyCount]
        var reader = ArgumentReader(arguments: arguments, position: keysStart + keyCount)
        options = Result { () throws(CommandError) in
            try Options(&reader, name.setOperation, keyCount: keyCount, reply: reply)
        }
    }
}

extension Combination.Options {
    fileprivate init(
        _ reader: inout ArgumentReader, _ operation: SetAlgebra.Operation, keyCount: Int, reply: Combination.Reply
    ) throws(CommandError) {
        let combinesScores = operation != .difference && reply != .cardinality
        while !reader.isAtEnd {
            if combinesScores, reader.take("weights", followedBy: keyCount) {
                weights = try (0..<keyCount).map { _ throws(CommandError) in
                    try reader.next().double(or: .weightNotAFloat)
                }
            } else if combinesScores, reader.take("aggregate", followedBy: 1) {
                aggregate = try reader.choose(["sum": .sum, "min": .min, "max": .max])
            } else if reply == .members, reader.take("withscores") {
                withScores = true
            } else if reply == .cardinality, reader.take("limit", followedBy: 1) {
                limit = try reader.next().integer(in: 0...Int.max, or: .limitNegative)
            } else {
                throw .syntax
            }
        }
    }
}

extension CommandError {
    fileprivate static let weightNotAFloat = CommandError("ERR weight value is not a float")
    static let limitNegative = CommandError("ERR LIMIT can't be negative")
}
