package import Leaderboards

extension HTML {
    /// A whole document.
    ///
    /// - Parameters:
    ///   - frame: the class of the document
    ///   - kind: that of its body
    ///   - style: the address of another style sheet
    ///   - isPublic: omits the styles that only the dashboard uses
    package static func document(
        _ title: String, at now: Timestamp?, scripts: [String] = [], frame: String = "", kind: String = "",
        style: String? = nil, isPublic: Bool = false,
        _ body: HTML
    ) -> HTML {
        let files: [HTML] = scripts.map { "<script src=\"\(PageFile.path)/\($0)\" defer></script>\n  " }
        let colours: HTML? = style.map { "<link rel=\"stylesheet\" href=\"\($0)\">\n  " }
        // A query, because an older node ignores that and sends all styles.
        let sheet = isPublic ? "laurel.css?public" : "laurel.css"
        return """
            <!doctype html>
            <html lang="en" data-now="\(now?.description ?? "")" class="\(frame)">
            <head>
              <meta charset="utf-8">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <meta name="color-scheme" content="light dark">
              <title>\(title)</title>
              <link rel="icon" href="\(PageFile.path)/leaf.svg" type="image/svg+xml">
              <link rel="stylesheet" href="\(PageFile.path)/\(sheet)">
              \(colours)\(files)
            </head>
            <body class="\(kind)">
            \(body)
            </body>
            </html>
            """
    }
}
