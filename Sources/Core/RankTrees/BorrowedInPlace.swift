/// A field that makes the compiler pass its struct by address. Without it, each non-mutating call on a class's forest or table
/// first copies the whole struct to the stack.
struct BorrowedInPlace: ~Copyable {
    /// Always nil. A weak reference has to stay in memory.
    private weak var anchor: AnyObject?
}
