/// A union, an intersection or a difference, with the roundings of Redis.
///
/// Logs have these in place of large results (`Recipe`), so what they return must never change.
package struct SetAlgebra: Hashable, Sendable {
    /// Stored, so never reuse a number.
    package enum Operation: UInt8, Sendable { case union = 1, intersection = 2, difference = 3 }
    package enum Aggregate: UInt8, Sendable { case sum = 1, min = 2, max = 3 }

    package var operation: Operation
    package var aggregate: Aggregate
    /// One for each source; nil if all are 1.
    package var weights: [Double]?

    package init(_ operation: Operation, aggregate: Aggregate = .sum, weights: [Double]? = nil) {
        self.operation = operation
        self.aggregate = aggregate
        self.weights = weights
    }
}
