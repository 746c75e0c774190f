import Cryptography

/// Lines of text on A4 pages, as PDF 1.4 (ISO 32000). Measures are points.
///
/// It uses Helvetica, which every reader has, so no font is embedded and the same text gives the same bytes.
struct PDFWriter {
    /// Between the margins.
    static let width = 475
    private static let (margin, top) = (60, 782)

    /// The operators of each page.
    private var pages = [""]
    private var y = top

    enum Piece {
        case left(String, at: Int = 0)
        /// Digits, points and commas.
        case figure(String, endingAt: Int)
    }

    mutating func skip(_ height: Int) { y -= height }

    mutating func line(_ pieces: [Piece], size: Int = 10, isBold: Bool = false, isSoft: Bool = false) {
        if y < Self.margin + 2 * size { (pages, y) = (pages + [""], Self.top) }
        y -= size * 14 / 10
        for piece in pieces {
            let (text, x): (String, Int)
            switch piece {
            case .left(let words, let start): (text, x) = (words, start)
            case .figure(let digits, let end):
                // In thousandths of the size, plain and bold.
                let width = digits.reduce(0) { $0 + ($1.isNumber ? 556 : 278) }
                (text, x) = (digits, end - (width * size + 500) / 1000)
            }
            let codes = text.unicodeScalars.compactMap(Self.code).hexadecimal
            pages[pages.count - 1] +=
                "BT /\(isBold ? "B" : "P") \(size) Tf \(isSoft ? "0.33" : "0") g \(Self.margin + x) \(y) Td <\(codes)> Tj ET\n"
        }
    }

    mutating func rule() {
        y -= 8
        pages[pages.count - 1] += "0.8 G 0.5 w \(Self.margin) \(y) m \(Self.margin + Self.width) \(y) l S\n"
        y -= 2
    }

    var bytes: [UInt8] {
        let kids = pages.indices.map { "\(5 + 2 * $0) 0 R" }.joined(separator: " ")
        var objects = ["<< /Type /Catalog /Pages 2 0 R >>", "<< /Type /Pages /Kids [\(kids)] /Count \(pages.count) >>"]
        objects += ["Helvetica", "Helvetica-Bold"].map {
            "<< /Type /Font /Subtype /Type1 /BaseFont /\($0) /Encoding /WinAnsiEncoding >>"
        }
        for page in pages {
            objects.append(
                "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /Font << /P 3 0 R /B 4 0 R >> >>"
                    + " /Contents \(objects.count + 2) 0 R >>")
            objects.append("<< /Length \(page.utf8.count) >>\nstream\n\(page)\nendstream")
        }
        var (body, table) = ("%PDF-1.4\n", "xref\n0 \(objects.count + 1)\n0000000000 65535 f \n")
        for (number, object) in zip(1..., objects) {
            table += "\(String(10_000_000_000 + body.utf8.count).dropFirst()) 00000 n \n"
            body += "\(number) 0 obj\n\(object)\nendobj\n"
        }
        let end = "trailer\n<< /Size \(objects.count + 1) /Root 1 0 R >>\nstartxref\n\(body.utf8.count)\n%%EOF\n"
        return Array((body + table + end).utf8)
    }

    static func canWrite(_ text: String) -> Bool { text.unicodeScalars.allSatisfy { code($0) != nil } }

    /// Windows-1252 from 0x80 to 0x9F, with spaces where it has nothing. The rest is Latin-1.
    private static let extras = Array("€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ".unicodeScalars)

    private static func code(_ letter: Unicode.Scalar) -> UInt8? {
        if 0x20...0x7E ~= letter.value || 0xA0...0xFF ~= letter.value { return UInt8(letter.value) }
        return extras.firstIndex(of: letter).map { UInt8(0x80 + $0) }
    }
}
