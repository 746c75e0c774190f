import Formats
import Leaderboards

/// The objects at one place in a JSON file, which may be its rows. Its columns are the members of all of them.
final class JSONTable {
    struct Place: Hashable {
        /// The members that lead there. Arrays on the way don't count.
        let path: [String]
        /// Whether the rows are the members of an object, as in `{"ann":{"score":5}}`.
        var isKeyed = false

        var title: String { path.isEmpty && !isKeyed ? "." : (path + (isKeyed ? ["*"] : [])).joined(separator: ".") }
    }

    let place: Place
    private(set) var names: [String] = []
    private(set) var rowCount = 0
    private(set) var nameByteCount = 0
    /// Whether it has a user column and a score column.
    private(set) var hasScores = false
    /// Why one of the objects can't be a row.
    var problem: ImportProblem?
    private var indices: [String: Int] = [:]
    /// The values of members that a row omits.
    private var defaults: [Cell] = []
    /// Up to two. If all rows have the same key, it is a wrapper such as `data`, and identifies nobody.
    private var keys: Set<String> = []

    private static let nakamaNames: Set = [
        "leaderboard_id", "owner_id", "username", "subscore", "num_score", "max_num_score", "metadata", "rank",
        "create_time", "update_time", "expiry_time",
    ]

    init(_ place: Place) { self.place = place }

    func add(_ record: JSONRecord, key: String?, _ options: ImportOptions) {
        rowCount += 1
        let knownCount = indices.count
        for (name, _) in record.fields where indices[name] == nil {
            guard indices.count < JSONRecord.nameCountMax, nameByteCount <= FileLimits.rowByteCountMax else {
                problem = JSONRecord.tooManyNames
                break
            }
            indices[name] = indices.count
            nameByteCount += name.utf8.count
        }
        let isNewKey = key.map { keys.count < 2 && keys.insert($0).inserted } ?? false
        if indices.count > knownCount || isNewKey { nameColumns(options) }
    }

    func cells(of record: JSONRecord) throws -> [Cell] {
        var cells = [Cell?](repeating: nil, count: names.count)
        for (name, cell) in record.fields {
            guard let index = indices[name] else { throw ImportProblem("The file changed while it was read.") }
            cells[index] = cells[index] == nil || cells[index] == cell ? cell : .error("\(name) given twice")
        }
        return zip(cells, defaults).map { $0 ?? $1 }
    }

    private func nameColumns(_ options: ImportOptions) {
        names = indices.sorted { $0.value < $1.value }.map(\.key)
        // Nakama leaves zeros out.
        let isNakama = indices["owner_id"] != nil && (indices["score"] != nil || Self.nakamaNames.isSuperset(of: names))
        let zeros = isNakama ? ["score", "subscore"] : []
        names += zeros.filter { indices[$0] == nil }
        defaults = names.map { zeros.contains($0) ? .number("0") : .text("") }
        // A key is preferred to a display name, which two players may share.
        let ids = keys.count > 1 ? names.filter { !$0.lowercased().hasSuffix("name") } : names
        if place.isKeyed, options.user == nil, let key = indices[JSONRecord.keyName],
            ColumnMap.missing(in: ids, options) == .user
        {
            names[key] = "user"
        }
        hasScores = ColumnMap.missing(in: names, options) == nil
    }
}
