extension Charts {
    /// The course of some days, as a word among words.
    package static func spark(_ values: [Int]) -> HTML? {
        guard values.count > 1, let low = values.min(), let high = values.max() else { return nil }
        let (step, scale) = (66 / Double(values.count - 1), 14 / Double(max(1, high - low)))
        let points = values.enumerated().map { (x: 2 + step * Double($0), y: 17 - scale * Double($1 - low)) }
        return """
            <svg class="spark" viewBox="0 0 72 20" aria-hidden="true"><path d="\(curve(points))"/>\
            <circle cx="68" cy="\(short(points[points.count - 1].y))" r="2"/></svg>
            """
    }

    /// Upright bars of one or two parts, with their table. The highest says its sum.
    ///
    /// - Parameters:
    ///   - columns: what a bar is, and each of its parts
    ///   - every: how many bars share a name below them
    package static func bars(
        _ id: String, _ bars: [(name: String, parts: [Int])], columns: [String], every: Int, _ label: String
    ) -> HTML {
        let sums = bars.map { $0.parts.reduce(0, +) }
        let (top, width, ground) = (max(1, sums.max() ?? 1), 100 / Double(max(1, bars.count)), 166.0)
        var shapes: [HTML] = []
        for (index, bar) in bars.enumerated() {
            let (left, middle) = (short((Double(index) + 0.15) * width), (Double(index) + 0.5) * width)
            var y = ground
            for (kind, value) in bar.parts.enumerated() where value > 0 {
                let height = (ground - 24) * Double(value) / Double(top)
                y -= height
                shapes.append(
                    "<rect class=\"b\(kind + 1)\" x=\"\(left)%\" width=\"\(short(width * 0.7))%\" y=\"\(short(y))\" height=\"\(short(height))\"/>"
                )
            }
            if index == sums.lastIndex(of: top) {
                // A long number needs room at the edges.
                let margin = Double(Words.number(top).count) / 2
                let x = short(min(100 - margin, max(margin, middle)))
                shapes.append("<text class=\"value\" x=\"\(x)%\" y=\"\(short(y - 8))\">\(Words.number(top))</text>")
            }
            if index % every == every / 2 {
                shapes.append("<text x=\"\(short(middle))%\" y=\"184\">\(bar.name)</text>")
            }
        }
        let keys: [HTML] = columns.dropFirst().enumerated().map { "<span class=\"key k\($0 + 1)\">\($1)</span> " }
        let rows = bars.map { [$0.name] + $0.parts.map { Words.number($0) } }
        return """
            <figure class="chart"><figcaption>\(keys)</figcaption>
            <svg id="\(id)" tabindex="0" class="plot" height="190" role="img" aria-label="\(label)">\(shapes)\
            <line class="ground" x2="100%" y1="\(short(ground))" y2="\(short(ground))"/></svg>
            \(table(of: id, caption: label, columns: columns, rows: rows))</figure>
            """
    }
}
