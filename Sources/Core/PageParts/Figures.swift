/// A chart's figures as a table. The script reads them out one by one, from left to right.
package struct Figures {
    /// The element of the chart.
    var chart: String
    var caption: String
    /// The headings: of a row's first cell, then of the others.
    var columns: [String]
    var rows: [Row]

    package struct Row {
        var name: String
        var values: [String]
        /// Where the chart shows it, in percent. If nil, the rows are evenly spaced.
        var x: Double?

        package init(name: String, values: [String], x: Double? = nil) {
            self.name = name
            self.values = values
            self.x = x
        }
    }

    package init(chart: String, caption: String, columns: [String], rows: [Row] = []) {
        self.chart = chart
        self.caption = caption
        self.columns = columns
        self.rows = rows
    }

    package var table: HTML {
        let heads: [HTML] = columns.dropFirst().map { "<th scope=\"col\" class=\"num\">\($0)</th>" }
        let rows: [HTML] = rows.map { row in
            let place: HTML? = row.x.map { " data-x=\"\(Charts.short($0))\"" }
            let cells: [HTML] = row.values.map { "<td class=\"num\">\($0)</td>" }
            return "<tr\(place)><th scope=\"row\">\(row.name)</th>\(cells)</tr>"
        }
        return """
            <details class="figures" data-chart="\(chart)" data-fresh="\(chart)-figures"><summary>As a table</summary><table class="list tight">
              <caption class="unseen">\(caption)</caption>
              <thead><tr><th scope="col">\(columns[0])</th>\(heads)</tr></thead>
              <tbody>\(rows)</tbody></table></details>
            """
    }
}
