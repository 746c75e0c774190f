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
    /// Counts the fields and lists that were edited or have a problem. Their folded parents open.
    var attentionCount = 0
    private var output: [HTML] = []

    init(_ typed: Form, showing problems: [DefinitionProblem] = []) {
        self.typed = typed
        unplaced = problems
    }

    func input<Value>(
        _ field: String, _ label: String, _ value: inout Value, _ format: FieldFormat<Value>, hint: String? = nil
    ) {
        let stored = format.text(value)
        // Trimming must not change a stored value that has spaces at its ends.
        let text = typed[scope.name + field] == stored ? stored : submitted(field) ?? stored
        if text != stored {
            attentionCount += 1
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
            if value != choice.1 { attentionCount += 1 }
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

    /// A section that folds to one line.
    ///
    /// - Parameter body: binds the fields, and returns a summary of their values
    func card(_ title: String, _ introduction: String, isOpen: Bool = false, _ body: () -> [String]) {
        let count = attentionCount
        var summary: [String] = []
        let fields = grid { summary = body().filter { !$0.isEmpty } }
        append(
            """
            <details class="card"\(isOpen || attentionCount > count ? " open" : "")><summary><h2>\(title)</h2> \
            <bdi>\(summary.isEmpty ? "None" : summary.joined(separator: " · "))</bdi></summary>\
            <p class="hint">\(introduction)</p>\(fields)</details>
            """)
    }

    /// Folds away rarely used fields, unless one of them was edited or has a problem.
    func more(_ summary: String, _ body: () -> Void) {
        let count = attentionCount
        let fields = grid(body)
        append("<details\(attentionCount > count ? " open" : "")><summary>\(summary)</summary>\(fields)</details>")
    }

    /// Hides fields that don't apply, unless one has a problem. They are still submitted, so they keep their values.
    func shown(if applies: Bool, _ body: () -> Void) {
        conditional {
            body()
            return applies
        }
    }

    /// Like `shown(if:_:)`, where `body` returns whether its fields apply.
    func conditional(_ body: () -> Bool) {
        let count = problemLinks.count + failures.count
        var applies = true
        let fields = capture { applies = body() }
        let isShown = applies || problemLinks.count + failures.count > count
        append("<div class=\"conditional\"\(isShown ? "" : " hidden")>\(fields)</div>")
    }

    /// Gives fields with long values a line of their own.
    func wide(_ body: () -> Void) { append("<div class=\"stack\">\(capture(body))</div>") }

    /// Returns what `body` renders.
    func capture(_ body: () -> Void) -> HTML {
        let outer = output
        output = []
        body()
        defer { output = outer }
        return "\(output)"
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
        attentionCount += 1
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
