/// A level as a row names it: a value of a run dimension. Like the server, it compares values byte for byte.
package struct RowLevel: Hashable, Sendable {
    package let dimension: String
    package let value: String

    package init(dimension: String, value: String) { (self.dimension, self.value) = (dimension, value) }

    package static func == (left: Self, right: Self) -> Bool {
        left.dimension == right.dimension && left.value.utf8.elementsEqual(right.value.utf8)
    }
}
