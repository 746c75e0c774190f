import HTTPTypes
import HummingbirdCore
import PageParts

/// What a form shows after it was refused: the reason, and what was typed. All of it is empty for other forms.
struct Mistake {
    fileprivate let problem: DashboardProblem?
    /// The fields as they were sent.
    let typed: Form

    /// The id of the message. A page has one at most.
    static let id = "refusal"

    var isMade: Bool { problem != nil }

    var message: HTML? {
        problem.map { "<p class=\"error\" id=\"\(Self.id)\" role=\"alert\">\($0.words)</p>" }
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

    /// A busy service or a limit of the plan says nothing against what was typed.
    private var isInField: Bool { problem?.status == 409 || problem?.status == 422 }
}

extension Visit {
    /// - Parameter wasSent: whether the request is this form's, on a page with several
    func mistake(if wasSent: Bool = true) -> Mistake {
        wasSent && refusal != nil ? Mistake(problem: refusal, typed: form) : Mistake(problem: nil, typed: Form())
    }

    /// The reason of a refusal that no form of the page shows, as with a single button.
    func refusalToast(besides main: HTML) -> HTML? {
        guard let refusal, !main.text.contains("id=\"\(Mistake.id)\"") else { return nil }
        return "<div class=\"toast shown\" id=\"\(Mistake.id)\" role=\"alert\"><p>\(refusal.words)</p></div>"
    }

    /// The page of the form again, with the reason. Throws the error if that page can't be shown.
    func pageAgain(_ path: [String], after error: any Error) async throws -> Response {
        let problem = dashboard.problem(of: error)
        var again = self
        again.refusal = problem
        let origin = origin(of: path)
        again.query = origin.query
        guard var response = try? await again.show(origin.path) else { throw error }
        dashboard.log(problem, of: error)
        response.status = HTTPResponse.Status(code: problem.status)
        return response
    }

    /// The page that has the form which was sent to this path.
    private func origin(of path: [String]) -> (path: [String], query: Form) {
        let rest = Array(path.dropFirst(2))
        switch (rest.first, rest.count) {
        case ("player", 1): return (path, Form("user=" + Form.encoded(form["user"] ?? "")))
        case ("leaderboards", 1): return (path.dropLast() + ["new"], Form())
        case ("leaderboards", 2):
            switch form["do"] {
            case "change", "delete": return (path + ["rules"], Form())
            case "end": return (path + ["end"], Form())
            case "replay", "adopt-replay", "undo-replay", "drop-replay": return (path + ["replay"], Form())
            case "refuse-build", "allow-build", "advance", "fill": return (path + ["contest"], Form())
            default: return (path, Form(form["place"] ?? ""))
            }
        default: return (path, Form())
        }
    }
}
