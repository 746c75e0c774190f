import Formats
import Leaderboards
import PageParts
import UseCases

/// Edits a prize as a list of items, one for each member of its JSON object.
extension DefinitionFields {
    private typealias Item = (name: String, value: JSONValue?)

    /// Keeps the form of 64 rewards within the size limit. A prize with more items is edited as JSON.
    private static let itemCountMax = 10

    /// The stored bytes change only if an item does.
    func prize(_ prize: inout [UInt8]?) {
        guard let stored = JSONValue.items(ofPrize: prize), stored.count <= Self.itemCountMax,
            stored.allSatisfy(\.name.fitsTextField), form.submitted("prize") == nil
        else {
            return form.wide { form.input("prize", "Prize as JSON", &prize, FieldFormat.jsonObject.optional) }
        }
        let members = items(stored)
        if members != stored { prize = members.isEmpty ? nil : Array(JSONValue.object(members).description.utf8) }
        if JSONValue.items(ofPrize: prize) == nil { form.fail("prize", "This prize is nested too deeply.") }
        form.append("\(form.error(at: form.scope.path + "prize", id: form.scope.name + "items", "Prize"))")
    }

    private func items(_ stored: [JSONValue.Member]) -> [JSONValue.Member] {
        let blank: Item = ("", nil)
        let list = FormBinder.List<Item>(
            field: "items", title: "Prize item", countMax: Self.itemCountMax, isCompact: true,
            blanks: [("Add an item", blank)])
        var rows: [Item] = stored.isEmpty ? [blank] : stored.map { ($0.name, $0.value) }
        var (members, nameFormat) = ([JSONValue.Member](), FieldFormat.plain)
        nameFormat.attributes = " placeholder=\"e.g. coins\""
        form.list(list, &rows) { item, _ in
            form.input("name", "Prize item", &item.name, nameFormat)
            form.input("value", "Amount or text", &item.value, FieldFormat.prizeValue.optional)
            switch (item.name, item.value) {
            case ("", nil): break
            case ("", _): form.fail("name", "Enter a name, such as coins.")
            case (_, nil): form.fail("value", "Enter an amount or text, such as 500 or gold.")
            case (let name, _) where members.contains { $0.name == name }:
                form.fail("name", "This prize already has an item with this name.")
            case (let name, let value?): members.append(JSONValue.Member(name, value))
            }
        }
        return members
    }
}

extension JSONValue {
    /// Nil unless the prize is absent or an object.
    static func items(ofPrize prize: [UInt8]?) -> [Member]? {
        guard let prize else { return [] }
        guard case .object(let members)? = prize.withUnsafeBytes({ try? JSONValue($0) }) else { return nil }
        return members
    }
}

extension FieldFormat<JSONValue> {
    /// Any JSON value. Text needs quotes only if it could be taken for something else.
    fileprivate static var prizeValue: Self {
        func written(_ value: JSONValue) -> String {
            if case .string(let text) = value, text.fitsTextField, (try? read(text)) == value { return text }
            return value.description
        }
        return Self(text: written, parse: read)
    }

    private static func read(_ text: String) throws -> JSONValue {
        let value = Array(text.utf8).withUnsafeBytes { try? JSONValue($0) }
        if case .decimal(let number)? = value, number.magnitude >= 0x1p53 {
            throw AdminProblem(.invalidFields, "This number is too large. Put it in quotes to send it as text.")
        }
        if let value { return value }
        if text.allSatisfy({ $0.isNumber || $0.isWhitespace || "+,.'".contains($0) }) {
            throw AdminProblem(
                .invalidFields, "Enter a number like 1000 or 2.5, or put it in quotes to send it as text.")
        }
        if text.prefix(1).allSatisfy({ "{[\"".contains($0) }) {
            throw AdminProblem(.invalidFields, "A value that starts with a bracket or a quote must be valid JSON.")
        }
        return .string(text)
    }
}

extension String {
    /// Whether a text field shows all of it and submits it unchanged.
    fileprivate var fitsTextField: Bool {
        first?.isWhitespace == false && last?.isWhitespace == false && !unicodeScalars.contains(where: \.breaksLayout)
    }
}
