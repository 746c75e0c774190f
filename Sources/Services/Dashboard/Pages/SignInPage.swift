import HTTPConventions
import PageParts
import UseCases

extension DashboardResponder {
    func signInPage(next: String?, isWrong: Bool, hasLostForm: Bool = false) -> HTML {
        let lost: HTML? =
            hasLostForm
            ? "<p class=\"also\" role=\"status\">Your visit had ended, so the form changed nothing. Sign in, and send it again.</p>"
            : nil
        let error: HTML? =
            isWrong
            ? "<p class=\"error\" id=\"token-error\">This token isn’t valid. It may have been replaced or revoked.</p>"
            : nil
        return HTML.document(
            "Sign in · Laurel", at: nil, kind: "stage door",
            """
            <main class="wide">
              <div class="sign">
                <img src="\(PageFile.path)/laurel.svg" alt="Laurel" width="120" height="40">
                <h1>Who’s leading today?</h1>\(lost)
                <form method="post" action="/sign-in" class="stack">
                  <input type="hidden" name="next" value="\(next ?? "/")">
                  <input type="text" name="username" autocomplete="username" value="laurel" hidden>
                  <div class="input\(isWrong ? " wrong" : "")">
                    <label for="token">Your token</label>
                    <input id="token" name="token" type="password" autocomplete="current-password" required aria-describedby="token-hint\(isWrong ? " token-error" : "")">
                    \(error)
                    <p class="hint" id="token-hint">It begins with <code>lrl_member_</code> or <code>lrl_operator_</code>. Your browser can remember it.</p>
                  </div>
                  <button class="button first">Sign in</button>
                </form>
                <details class="small">
                  <summary>I have no token</summary>
                  <p>An owner or an admin at your studio makes one for you, on the page Members. On the machine itself, <code>laurel dashboard</code> prints a link that signs you in once.</p>
                  <p>If you started Laurel yourself, your token is in the file <code>operator.key</code> in its data directory: <code>laurel-data</code>, or <code>/var/lib/laurel</code> with the package.</p>
                </details>
              </div>
            </main>
            <svg class="crest" viewBox="0 0 25 29" aria-hidden="true"><path d="M0 0h0a9.2 9.2 0 0 1 9.2 9.2v19.8h-0a9.2 9.2 0 0 1 -9.2 -9.2z"/><path d="M10.7 19.1h4.4a9.9 9.9 0 0 1 9.9 9.9v0h-4.4a9.9 9.9 0 0 1 -9.9 -9.9z"/></svg>
            """)
    }

    func problemPage(_ problem: AdminProblem) -> HTML {
        HTML.document(
            "Laurel", at: nil, kind: "stage door",
            """
            <main class="wide">
              <div class="sign">
                <a href="/"><img src="\(PageFile.path)/laurel.svg" alt="Laurel" width="120" height="40"></a>
                <h1>\(problem.code.status == 404 ? "Nothing here" : "That didn’t work")</h1>
                <p class="also">\(problem.detail)</p>
                <p class="acts"><a class="button first" href="/">To the first page</a></p>
              </div>
            </main>
            """)
    }
}
