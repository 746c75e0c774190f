extension Invoice {
    /// Why `pdf` is nil.
    package static let pdfProblem =
        "The issuer has letters that the PDF's font lacks: it has those of Windows-1252. Print the invoice's page instead."

    /// Nil if the issuer can't be written. A tenant whose name can't be written is named by its id.
    package var pdf: [UInt8]? {
        let issuer = statement.prices.issuer
        guard issuer.allSatisfy(PDFWriter.canWrite) else { return nil }
        var writer = PDFWriter()
        writer.line([.left(title)], size: 20, isBold: true)
        writer.skip(16)
        let name = PDFWriter.canWrite(statement.name) ? statement.name : statement.tenant
        for (label, values) in [("From", issuer), ("To", [name])] + facts.map({ ($0.name, [$0.value]) }) {
            for (index, text) in values.flatMap(Self.lines).enumerated() {
                writer.line([.left(index == 0 ? label : ""), .left(text, at: 70)])
            }
            writer.skip(3)
        }
        writer.skip(20)
        writer.line(
            [.left("Item"), .left("Quantity", at: 323), .left(statement.currency.rawValue, at: 454)], isSoft: true)
        for (row, isTotal) in rows.map({ ($0, false) }) + [(total, true)] {
            writer.rule()
            writer.line(
                [
                    .left(row.name), .figure(row.quantity, endingAt: 360),
                    .figure(row.amount, endingAt: PDFWriter.width),
                ], isBold: isTotal)
            for note in row.notes { writer.line([.left(note)], size: 8, isSoft: true) }
        }
        writer.skip(20)
        for remark in remarks { writer.line([.left(remark)], size: 8, isSoft: true) }
        return writer.bytes
    }

    /// Breaks a text at spaces, where it has any.
    private static func lines(of text: String) -> [String] {
        let countMax = 60
        guard text.count > countMax else { return [text] }
        let head = text.prefix(countMax)
        let end = head.lastIndex(of: " ").map(head.index(after:)) ?? head.endIndex
        return [String(text[..<end])] + lines(of: String(text[end...]))
    }
}
