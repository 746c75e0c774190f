import Formats
import HummingbirdCore
import PageParts
import UseCases

/// The layout of pages without a session.
extension Visit {
    /// Shows a refusal above `main`, unless one of its fields does.
    func page(_ title: String, heading: String? = nil, _ main: HTML) -> Response {
        let refusal = main.hasElement(id: Mistake.id) ? nil : mistake().message
        let body: HTML = """
            <main class="wide">
              <div class="sign">
                <a href="/"><img src="\(PageFile.path)/laurel.svg" alt="Laurel" width="120" height="40"></a>
                <h1 class="long">\(heading ?? title)</h1>\(refusal)
                \(main)
              </div>
            </main>
            <svg class="crest" viewBox="0 0 25 29" aria-hidden="true"><path d="M0 0h0a9.2 9.2 0 0 1 9.2 9.2v19.8h-0a9.2 9.2 0 0 1 -9.2 -9.2z"/><path d="M10.7 19.1h4.4a9.9 9.9 0 0 1 9.9 9.9v0h-4.4a9.9 9.9 0 0 1 -9.9 -9.9z"/></svg>
            """
        return .page(HTML.document("\(title) · Laurel", at: nil, kind: "stage door", body))
    }

    func page(of problem: AdminProblem) -> Response {
        let signOut: HTML? =
            problem.code.status == 403 && cookie() != nil
            ? "<form method=\"post\" action=\"/sign-out\"><button class=\"button\">Sign out</button></form>" : nil
        return page(
            problem.code.status == 404 ? "Page not found" : "That didn’t work",
            """
            <p class="also">\(problem.detail)</p>
            <p class="acts"><a class="button first" href="/">Back to dashboard</a></p>\(signOut)
            """
        ).refusing(with: problem)
    }

    /// - Parameter wasSent: whether the request is this form's, on a page with several
    func mistake(if wasSent: Bool = true) -> Mistake {
        wasSent && refusal != nil ? Mistake(problem: refusal, typed: form) : .absent
    }
}
