import AdminUseCases
import ControlPlane
import PageParts

extension AdminPage {
    /// Reads until it has `limit` items and knows whether more follow. A use case's page can be short, because deleted
    /// records count towards its limit.
    static func filled<ID: RecordID>(
        to limit: Int, after start: ID?, id: (Item) -> ID, read: (_ after: ID?, _ limit: Int) async throws -> Self
    ) async throws -> Self {
        var (items, cursor): ([Item], ID?) = ([], start)
        repeat {
            let page = try await read(cursor, min(limit, 500) + 1)
            items += page.items
            cursor = page.next.map { ID(unchecked: $0) }
        } while cursor != nil && items.count <= limit
        return Self(items, limit: limit) { id($0).text }
    }

    /// - Parameter found: one more than `limit`, if there are more
    init(_ found: [Item], limit: Int, id: (Item) -> String) {
        self.init(items: Array(found.prefix(limit)))
        next = found.count > limit ? items.last.map(id) : nil
    }

    /// The link to the next part.
    ///
    /// - Parameter address: up to the value of the parameter that says where the part begins
    func link(_ words: String, to address: String) -> HTML? {
        next.map { "<p><a class=\"more\" href=\"\(address)\(Form.encoded($0))\">\(words)</a></p>" }
    }
}
