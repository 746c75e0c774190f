extension Charts {
    /// A chart's figures as a table. The script reads them out one by one, from left to right.
    ///
    /// - Parameters:
    ///   - chart: the element of the chart
    ///   - columns: the headings, of a row's first cell and then of the others
    ///   - places: where the chart shows each row, in percent. If nil, the rows are evenly spaced.
    package static func table(
        of chart: String, caption: String, columns: [String], rows: [[String]], places: [Double]? = nil
    ) -> HTML {
        let heads: [HTML] = columns.dropFirst().map { "<th scope=\"col\" class=\"num\">\($0)</th>" }
        let rows: [HTML] = rows.enumerated().map { index, row in
            let place: HTML? = places.map { " data-x=\"\(short($0[index]))\"" }
            let cells: [HTML] = row.dropFirst().map { "<td class=\"num\">\($0)</td>" }
            return "<tr\(place)><th scope=\"row\">\(row[0])</th>\(cells)</tr>"
        }
        return """
            <details class="figures" data-chart="\(chart)" data-fresh="\(chart)-figures"><summary>View as a table</summary><table class="list tight">
              <caption class="unseen">\(caption)</caption>
              <thead><tr><th scope="col">\(columns[0])</th>\(heads)</tr></thead>
              <tbody>\(rows)</tbody></table></details>
            """
    }
}
