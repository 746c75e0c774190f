import Formats
import Leaderboards
import PageParts
import UseCases

/// Binds values to form fields. Each call renders a field and updates its value from what was submitted.
///
/// A value stays as it is if its field is absent, locked, unchanged or invalid.
final class FormBinder {
    /// The submitted name, the value and the label of an option.
    typealias Choice<Value> = (String, Value, String)

    let typed: Form
    /// The problems to show that have no place in the form yet.
    private(set) var unplaced: [DefinitionProblem]
    /// A link to each problem that is shown.
    private(set) var problemLinks: [HTML] = []
    /// The fields that couldn't be parsed.
    private(set) var failures: [DefinitionProblem] = []
    private(set) var isLocked = false
    /// Prefixes in the current row: of field names (`rewards-2-`) and of the paths of problems (`rewards[1].`).
    var scope = (name: "", path: "")
    var focusesNextField = false
    private var output: [HTML] = []

    init(_ typed: Form, showing problems: [DefinitionProblem] = []) {
        self.typed = typed
        unplaced = problems
    }

    func input<Value>(
        _ field: String, _ label: String, _ value: inout Value, _ format: FieldFormat<Value>, hint: String? = nil
    ) {
        let text = submitted(field) ?? format.text(value)
        if text != format.text(value) {
            do { value = try format.parse(text) } catch { fail(field, AdminProblem(explaining: error).detail) }
        }
        control(field, label, hint) { "<input\($0)\(format.attributes) value=\"\(text)\">" }
    }

    func select<Value: Equatable>(
        _ field: String, _ label: String, _ value: inout Value, _ choices: [Choice<Value>], hint: String? = nil
    ) {
        let name = submitted(field) ?? choices.first { $0.1 == value }?.0
        var options: [HTML] = choices.map {
            "<option value=\"\($0.0)\"\($0.0 == name ? " selected" : "")>\($0.2)</option>"
        }
        if let choice = choices.first(where: { $0.0 == name }) {
            value = choice.1
        } else {
            options.insert("<option value=\"?\" selected>Choose…</option>", at: 0)
            fail(field, "Choose one of the options.")
        }
        control(field, label, hint) { "<select\($0)>\(options)</select>" }
    }

    func toggle(_ field: String, _ label: String, _ value: inout Bool, off: String, on: String) {
        select(field, label, &value, [("no", false, off), ("yes", true, on)])
    }

    /// Shows the fields of `body` without letting them change.
    func locked(if condition: Bool, _ body: () -> Void) {
        let wasLocked = isLocked
        isLocked = wasLocked || condition
        body()
        isLocked = wasLocked
    }

    func section(_ title: String, _ introduction: String, _ body: () -> Void) {
        append("<section><h2>\(title)</h2><p class=\"hint\">\(introduction)</p>\(grid(body))</section>")
    }

    /// Folds away rarely used fields, unless one of them has a problem.
    func more(_ summary: String, _ body: () -> Void) {
        let count = problemLinks.count
        let fields = grid(body)
        append("<details\(problemLinks.count > count ? " open" : "")><summary>\(summary)</summary>\(fields)</details>")
    }

    /// Gives fields with long values a line of their own.
    func wide(_ body: () -> Void) { append("<div class=\"stack\">\(capture(body))</div>") }

    /// Returns what `body` renders.
    func capture(_ body: () -> Void) -> HTML {
        let start = output.count
        body()
        defer { output.removeSubrange(start...) }
        return "\(Array(output[start...]))"
    }

    func grid(_ body: () -> Void) -> HTML { "<div class=\"fields\">\(capture(body))</div>" }

    func append(_ piece: HTML) { output.append(piece) }

    func submitted(_ field: String) -> String? {
        isLocked || !typed.has(scope.name + field) ? nil : typed.trimmed(scope.name + field) ?? ""
    }

    func fail(_ field: String, _ message: String) {
        failures.append(DefinitionProblem(field: scope.path + field, code: "invalid_value", message: message))
    }

    /// The message of the first problem at a path, for the element `id`.
    func error(at path: String, id: String, _ label: String) -> HTML? {
        guard let problem = unplaced.first(where: { $0.field == path }) else { return nil }
        unplaced.removeAll { $0.field == path }
        problemLinks.append("<a href=\"#\(id)\">\(label)</a>: \(problem.message)")
        return "<p class=\"error\" id=\"\(id)-note\">\(problem.message)</p>"
    }

    private func control(_ field: String, _ label: String, _ hint: String?, _ element: (HTML) -> HTML) {
        let id = scope.name + field
        let error = error(at: scope.path + field, id: id, label)
        let note: HTML? = error ?? hint.map { "<p class=\"hint\" id=\"\(id)-note\">\($0)</p>" }
        var attributes: [HTML] = [" id=\"\(id)\"", isLocked ? " disabled" : " name=\"\(id)\""]
        if note != nil { attributes.append(" aria-describedby=\"\(id)-note\"") }
        if error != nil { attributes.append(" aria-invalid=\"true\"") }
        if focusesNextField { attributes.append(" autofocus") }
        focusesNextField = false
        append(
            "<div class=\"input\(error == nil ? "" : " wrong")\"><label for=\"\(id)\">\(label)</label>\(element("\(attributes)"))\(note)</div>"
        )
    }
}
