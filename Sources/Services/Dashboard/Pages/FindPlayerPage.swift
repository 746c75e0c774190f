import PageParts

/// Searches for a player by name.
struct FindPlayerPage: View {
    let state: PageState
    /// The name that wasn't found.
    var name: String?

    func render() -> HTML {
        // A page doesn't show the space that a pasted name brings along.
        let trimmed = query.trimmed("user")
        let hint: HTML? =
            trimmed == name ? nil : trimmed.map { " This one begins or ends with a space. Try \(link(to: $0))." }
        let words: HTML =
            name.map {
                "<h1 class=\"say\"><strong><bdi>\($0)</bdi></strong> has never played here.</h1><p class=\"also\">Names are compared letter by letter.\(hint)</p>"
            }
            ?? "<h1 class=\"say\">Which <strong>player</strong>?</h1>"
        return frame(
            "Find a player", in: nil,
            """
            <header class="field"><div class="wide">\(words)</div></header>
            <div class="wide page"><form class="input joined" action="\(home)/player">
              <label for="who">Their name, as your game sends it</label><input id="who" name="user" value="\(name ?? "")" required autocomplete="off"><button class="button first">Find</button></form></div>
            \(query["done"] == "forget" ? toast("They are forgotten. Nobody can bring them back.") : nil)
            """)
    }
}
