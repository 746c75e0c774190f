import AdminUseCases
import ControlPlane
import Formats
import Leaderboards
import PageParts
import UseCases

/// Shows a JSON document of the admin API as a form, and turns a submission into a merge patch.
///
/// The patch has only the fields that the user edited. Each field carries a checksum of what it first showed, so a form
/// that was left open doesn't undo a colleague's changes to other fields.
struct SettingsForm {
    enum Group {
        case plain([SettingField])
        case section(String, String, [SettingField])
        case folded(String, [SettingField])

        var fields: [SettingField] {
            switch self {
            case .plain(let fields), .section(_, _, let fields), .folded(_, let fields): fields
            }
        }
    }

    /// Without secrets.
    let document: JSONValue
    let groups: [Group]

    func render(_ mistake: Mistake, isLocked: Bool) -> HTML {
        let binder = FormBinder(mistake.typed, showing: mistake.problem?.fields ?? [])
        func show(_ group: Group) {
            let body = { for field in group.fields { _ = edit(of: field, binder) } }
            switch group {
            case .plain: binder.append(binder.grid(body))
            case .section(let title, let introduction, _): binder.section(title, introduction, body)
            case .folded(let summary, _): binder.more(summary, body)
            }
        }
        return binder.capture { binder.locked(if: isLocked) { groups.forEach(show) } }
    }

    /// Passes the patch to `save`, and assigns the errors of both steps to their fields.
    func submit<Result>(_ form: Form, _ save: (JSONValue) async throws -> Result) async throws -> Result {
        let binder = FormBinder(form)
        var patch: JSONValue = [:]
        for field in groups.flatMap(\.fields) {
            if let value = edit(of: field, binder) { patch = patch.setting(field.path[...], to: value) }
        }
        guard binder.failures.isEmpty else { throw refusal(of: binder.failures) }
        do {
            return try await save(patch)
        } catch let problem as AdminProblem where !problem.fields.isEmpty {
            throw refusal(of: problem.fields)
        }
    }

    /// Validates a patch with one of the admin API's readers.
    static func read<Edit>(_ patch: JSONValue, _ body: (ObjectReader) -> Edit) throws -> Edit {
        let findings = Findings()
        let edit = body(ObjectReader(patch, findings))
        try findings.check()
        return edit
    }

    private func refusal(of problems: [DefinitionProblem]) -> AdminProblem {
        func field(of problem: DefinitionProblem) -> SettingField? {
            let names = problem.field.split(separator: ".").map { String($0.prefix { $0 != "[" }) }
            return groups.flatMap(\.fields).first { $0.name == names.last || $0.path.last == names.last }
        }
        let label = field(of: problems[0]).map { "\($0.label): " } ?? ""
        var refusal = AdminProblem(.invalidFields, label + problems[0].message)
        refusal.fields = problems.map {
            DefinitionProblem(field: field(of: $0)?.name ?? $0.field, code: $0.code, message: $0.message)
        }
        return refusal
    }

    /// Renders a field. Returns its new value if it was edited.
    private func edit(of field: SettingField, _ binder: FormBinder) -> JSONValue? {
        var old = field.path.reduce(document) { $0[$1] ?? .null }
        if case .choice(let options) = field.kind, old == .null { old = options[0].1 }
        var new = old
        var text: (JSONValue) -> String = { $0.description }
        let marker = "was-\(field.name)"
        switch field.kind {
        case .line(let format):
            binder.input(field.name, field.label, &new, format, hint: field.hint)
            text = format.text
        case .longLine(let format):
            binder.wide { binder.input(field.name, field.label, &new, format, hint: field.hint) }
            text = format.text
        case .choice(let options): binder.select(field.name, field.label, &new, options, hint: field.hint)
        case .checkboxes(let options):
            if binder.typed.has(marker) {
                new = .strings(options.map(\.value).filter { binder.typed["\(field.name)-\($0)"] != nil })
            }
            binder.append(checkboxes(options, of: field, checked: new.asArray, binder))
            text = { $0.asArray.map(\.description).sorted().joined() }
        case .secret(let isRemovable): return secret(field, isRemovable: isRemovable, binder)
        }
        let shown = binder.typed[marker] ?? Self.checksum(text(old))
        if !binder.isLocked { binder.append("\(hiddenInputs([(marker, shown)]))") }
        return new == old || Self.checksum(text(new)) == shown ? nil : new
    }

    private func checkboxes(
        _ options: [(value: String, label: HTML)], of field: SettingField, checked: [JSONValue], _ binder: FormBinder
    ) -> HTML {
        let boxes: [HTML] = options.map {
            checkbox("\(field.name)-\($0.value)", "<span>\($0.label)</span>", checked.contains(.string($0.value)))
        }
        let hint: HTML? = field.hint.map { "<p class=\"hint\">\($0)</p>" }
        let note = binder.error(at: field.name, id: field.name, field.label) ?? hint
        return """
            <fieldset class="choices" id="\(field.name)"\(binder.isLocked ? " disabled" : "")>\
            <legend>\(field.label)</legend>\(note)\(boxes)</fieldset>
            """
    }

    private func secret(_ field: SettingField, isRemovable: Bool, _ binder: FormBinder) -> JSONValue? {
        if binder.isLocked { return nil }
        let (name, removal) = (field.name, "remove-\(field.name)")
        let (typed, removes) = (binder.typed.trimmed(name), isRemovable && binder.typed[removal] != nil)
        if typed != nil, removes { binder.fail(name, "Enter a new secret or remove the current one, not both.") }
        let error = binder.error(at: name, id: name, field.label)
        let hint: String = typed == nil ? field.hint ?? "" : "Not saved yet. Enter it again."
        let note: HTML = error ?? "<p class=\"hint\" id=\"\(name)-note\">\(hint)</p>"
        let state: HTML? = error == nil ? nil : " aria-invalid=\"true\""
        let box: HTML = "<div class=\"choices\">\(checkbox(removal, "Remove the current secret", removes))</div>"
        binder.append(
            """
            <div class="stack"><div class="input\(error == nil ? "" : " wrong")"><label for="\(name)">\(field.label)</label>\
            <input id="\(name)" name="\(name)" type="password" autocomplete="new-password" aria-describedby="\(name)-note"\(state)>\
            \(note)</div>\(isRemovable ? box : nil)</div>
            """)
        return removes ? JSONValue.null : typed.map(JSONValue.string)
    }

    /// FNV-1a, which is the same on every node.
    private static func checksum(_ text: String) -> String {
        let hash = text.utf8.reduce(0xCBF2_9CE4_8422_2325 as UInt64) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 }
        return String(hash, radix: 36)
    }
}

extension View {
    /// A role without the right sees the values, but no form.
    func editor(
        of settings: SettingsForm, to address: String, needs right: Right = .configure, action: String = "save",
        label: String = "Save", extra: HTML? = nil
    ) -> HTML {
        guard may(right) else { return "<div class=\"editor\">\(settings.render(.absent, isLocked: true))</div>" }
        return """
            <form class="editor" method="post" action="\(address)" autocomplete="off">\(hiddenInputs([("do", action)]))\
            \(settings.render(mistake(if: form["do"] == action), isLocked: false))\(extra)
            <p class="acts"><button class="button first">\(label)</button></p></form>
            """
    }

    var connectionsTrail: HTML { "<a href=\"\(home)/connections\">Connections</a>" }
}

extension RequestContext {
    /// A patch replaces whole lists, so it only applies to the version that they were read from.
    func configure(by patch: JSONValue) async throws {
        var call = call
        call.version = project.version
        _ = try await admin.configureProject(project.id, by: patch, call)
    }
}
