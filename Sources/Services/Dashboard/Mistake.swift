import Formats
import PageParts
import UseCases

/// What a form shows after it was refused: the reason, and what was typed. All of it is empty for other forms.
struct Mistake {
    let problem: AdminProblem?
    /// The fields as they were sent.
    let typed: Form

    /// The id of the message. A page has one at most.
    static let id = "refusal"
    static let absent = Mistake(problem: nil, typed: Form())

    var isMade: Bool { problem != nil }

    var message: HTML? {
        problem.map { "<p class=\"error\" id=\"\(Self.id)\" role=\"alert\">\($0.detail)</p>" }
    }

    /// A further class for the element around the field.
    var mark: HTML { isInField ? " wrong" : "" }

    /// Attributes of the field. The focus brings it into view.
    ///
    /// - Parameter hint: the id of the field's hint
    func state(hint: String? = nil) -> HTML {
        let ids = [isMade ? Self.id : nil, hint].compactMap(\.self).joined(separator: " ")
        let description: HTML = ids.isEmpty ? "" : " aria-describedby=\"\(ids)\""
        return "\(description)\(isInField ? " aria-invalid=\"true\"" : "" as HTML)\(isMade ? " autofocus" : "")"
    }

    /// A labelled field that shows this mistake.
    func input(_ name: String, _ label: HTML, _ value: String?, _ attributes: HTML, hint: HTML? = nil) -> HTML {
        let note: HTML? = hint.map { "\n<p class=\"hint\" id=\"\(name)-hint\">\($0)</p>" }
        return """
            <div class="input\(mark)"><label for="\(name)">\(label)</label>
            <input id="\(name)" name="\(name)" value="\(value ?? "")" \(attributes)\(state(hint: hint == nil ? nil : name + "-hint"))>\(message)\(note)</div>
            """
    }

    /// The field in which a deletion is confirmed.
    func confirmation(_ label: HTML) -> HTML {
        input("sure", label, typed["sure"], "required autocomplete=\"off\" spellcheck=\"false\"")
    }

    /// A busy service or a limit of the plan says nothing against what was typed.
    private var isInField: Bool { problem?.code.status == 409 || problem?.code.status == 422 }
}

extension View {
    /// - Parameter wasSent: whether the request is this form's, on a page with several
    func mistake(if wasSent: Bool = true) -> Mistake {
        wasSent && state.refusal != nil ? Mistake(problem: state.refusal, typed: form) : .absent
    }

    /// The reason of a refusal that no form of the page shows, as with a single button.
    func refusalToast(besides main: HTML) -> HTML? {
        guard let refusal = state.refusal, !main.hasElement(id: Mistake.id) else { return nil }
        return "<div class=\"toast shown\" id=\"\(Mistake.id)\" role=\"alert\"><p>\(refusal.detail)</p></div>"
    }
}
