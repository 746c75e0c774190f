import Leaderboards
import PageParts

/// Lists whose rows are added, removed and moved without a script: each button submits the form with the field `edit`.
///
/// A row keeps its key while it moves, so that it keeps its fields. The original rows' keys are their indices, and a
/// hidden field has the keys in their current order.
extension FormBinder {
    struct List<Row> {
        let field: String
        let title: String
        /// A list of at most one row stands for an optional value.
        var countMax = 1
        /// Whether rows can't be added, removed or moved.
        var isFixed = false
        /// Whether each row is one line, and their order doesn't matter.
        var isCompact = false
        /// The rows that can be added, with the labels of their buttons.
        let blanks: [(label: String, row: Row)]
    }

    /// - Parameter body: binds a row, and is told whether it is an original one
    /// - Returns: the keys of the rows
    @discardableResult
    func list<Row>(_ list: List<Row>, _ rows: inout [Row], _ body: (inout Row, Bool) -> Void) -> [String] {
        let (outer, originals, isFixed) = (scope, rows, list.isFixed || isLocked)
        let (name, path) = (outer.name + list.field, outer.path + list.field)
        var keys = isFixed ? Array(rows.indices) : submittedKeys(of: list) ?? Array(rows.indices)
        let added = isFixed ? nil : edit(&keys, of: list, originalCount: originals.count)
        if keys != Array(rows.indices) { attentionCount += 1 }
        append("<span class=\"anchor\" id=\"\(name)\"></span>\(error(at: path, id: name, list.title))")
        rows = keys.enumerated().map { index, key in
            var row = key < originals.count ? originals[key] : list.blanks[key % list.blanks.count].row
            let (id, rowPath) = ("\(name)-\(key)", list.countMax == 1 ? path : "\(path)[\(index)]")
            let title = list.countMax == 1 ? list.title : "\(list.title) \(index + 1)"
            (scope, focusesNextField) = ((id + "-", rowPath + "."), key == added)
            let error = error(at: rowPath, id: id, title)
            let fields = grid { body(&row, key < originals.count) }
            let buttons = isFixed ? nil : rowButtons(id, title, in: name, canRise: index > 0 && !list.isCompact)
            let kind: HTML = list.isCompact ? "line" : "row"
            append(
                "<fieldset id=\"\(id)\" class=\"\(kind)\"><legend>\(title)</legend>\(error)\(fields)\(buttons)</fieldset>"
            )
            return row
        }
        scope = outer
        if !isFixed { append(footer(of: list, keys)) }
        return keys.map(String.init)
    }

    func optional<Row>(_ list: List<Row>, _ value: inout Row?, _ body: (inout Row) -> Void) {
        var rows = value.map { [$0] } ?? []
        self.list(list, &rows) { row, _ in body(&row) }
        value = rows.first
    }

    private func submittedKeys<Row>(of list: List<Row>) -> [Int]? {
        guard let words = submitted(list.field)?.split(separator: ",") else { return nil }
        let keys = words.compactMap { ClientNumber.integer($0, in: 0...65_535) }
        if Set(keys).count == words.count, keys.count <= list.countMax { return keys }
        fail(list.field, "This list couldn’t be read. Check its rows and try again.")
        return nil
    }

    /// Applies the button that was pressed. Returns the key of an added row, whose remainder identifies its blank.
    private func edit<Row>(_ keys: inout [Int], of list: List<Row>, originalCount: Int) -> Int? {
        guard let edit = typed["edit"] else { return nil }
        let name = scope.name + list.field
        keys.removeAll { edit == "remove-\(name)-\($0)" }
        if let index = keys.dropFirst().firstIndex(where: { edit == "raise-\(name)-\($0)" }) {
            keys.swapAt(index, index - 1)
        }
        guard keys.count < list.countMax, let blank = list.blanks.indices.first(where: { edit == "add-\(name)-\($0)" })
        else { return nil }
        var key = blank
        while key < originalCount || keys.contains(key) { key += list.blanks.count }
        keys.append(key)
        return key
    }

    private func rowButtons(_ id: String, _ title: String, in list: String, canRise: Bool) -> HTML {
        func button(_ verb: String, _ label: String) -> HTML {
            "<button class=\"quiet\" name=\"edit\" value=\"\(verb)-\(id)\" formaction=\"#\(list)\">\(label)<span class=\"unseen\"> \(title)</span></button>"
        }
        return "<p class=\"acts\">\(canRise ? button("raise", "Move up") : nil)\(button("remove", "Remove"))</p>"
    }

    private func footer<Row>(of list: List<Row>, _ keys: [Int]) -> HTML {
        let name = scope.name + list.field
        let order: HTML =
            "<input type=\"hidden\" name=\"\(name)\" value=\"\(keys.map(String.init).joined(separator: ","))\">"
        let buttons: [HTML] = list.blanks.enumerated().map {
            "<button class=\"quiet add\" name=\"edit\" value=\"add-\(name)-\($0)\">\($1.label)</button>"
        }
        return keys.count < list.countMax ? "\(order)<p class=\"acts\">\(buttons)</p>" : order
    }
}
