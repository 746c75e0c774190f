import AdminUseCases
import Formats
import Leaderboards
import PageParts
import UseCases

/// A required text field. After a refusal it keeps its value, unless it is a password.
struct Input {
    let name: String
    let label: String
    var type = "text"
    var autocomplete = "off"
    var hint: HTML?

    static let email = Input(name: "email", label: "Email address", type: "email", autocomplete: "username")
    static let password = Input(name: "password", label: "Password", type: "password", autocomplete: "current-password")
    static let newPassword = Input(
        name: "password", label: "New password", type: "password", autocomplete: "new-password",
        hint: "At least \(Accounts.passwordLengthMin) characters. A few unrelated words work well.")

    /// Tells password managers which account a form is about.
    static func username(_ email: String) -> HTML {
        "<input type=\"text\" autocomplete=\"username\" value=\"\(email)\" hidden>"
    }

    /// Shows the refusal if it names this field.
    ///
    /// - Parameter isMain: whether it also shows a refusal that names no field
    func render(_ mistake: Mistake, isMain: Bool = false) -> HTML {
        let named = mistake.problem?.fields.first
        let problem = named.map { AdminProblem(.invalidFields, $0.message) } ?? mistake.problem
        let isOwn = named.map { $0.field == name } ?? isMain
        let own = Mistake(problem: isOwn ? problem : nil, typed: mistake.typed)
        let kept: HTML? = type == "password" ? nil : " value=\"\(mistake.typed[name] ?? "")\""
        let note: HTML? = hint.map { "<p class=\"hint\" id=\"\(name)-hint\">\($0)</p>" }
        return """
            <div class="input\(own.mark)"><label for="\(name)">\(label)</label>
            <input id="\(name)" name="\(name)" type="\(type)" autocomplete="\(autocomplete)" spellcheck="false" required\(kept)\(own.state(hint: hint == nil ? nil : "\(name)-hint"))>\(own.message)\(note)</div>
            """
    }
}
