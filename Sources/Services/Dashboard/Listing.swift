import PageParts

/// A part of a list. A page that shows it says that there is more, and how to get it.
package struct Listing<Item: Sendable>: Sendable {
    package var items: [Item]
    /// Where the next part begins. Nil if this is the last.
    package var next: String?

    package init(items: [Item] = [], next: String? = nil) {
        self.items = items
        self.next = next
    }

    /// - Parameter found: one more than `limit`, if there are more
    package init(_ found: [Item], limit: Int, id: (Item) -> String) {
        items = Array(found.prefix(limit))
        next = found.count > limit ? items.last.map(id) : nil
    }

    /// The link to the next part.
    ///
    /// - Parameter address: up to the value of the parameter that says where the part begins
    func link(_ words: String, to address: String) -> HTML? {
        next.map { "<p><a class=\"more\" href=\"\(address)\(Form.encoded($0))\">\(words)</a></p>" }
    }
}
