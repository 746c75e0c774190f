import Billing
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Shows the invoice of a month, or downloads it if the path ends in `.pdf` or `.csv`.
struct InvoicePage: View, Resource {
    let state: PageState
    let invoice: Invoice

    static func respond(_ context: RequestContext) async throws -> Response {
        guard let month = Month(String(context.id.prefix(7))),
            let statement = try await context.account(in: month).statement
        else { throw AdminProblem.notFound }
        let invoice = Invoice(statement)
        switch context.id.dropFirst(7) {
        case ".csv":
            return .download(
                Array(statement.sheet.csv.utf8), type: "text/csv; charset=utf-8", as: "\(invoice.number).csv")
        case ".pdf":
            guard let bytes = invoice.pdf else { throw AdminProblem(.notPossible, Invoice.pdfProblem) }
            return .download(bytes, type: "application/pdf", as: "\(invoice.number).pdf")
        case "": return Self(state: context.state, invoice: invoice).response
        default: throw AdminProblem.notFound
        }
    }

    func render() -> HTML {
        let download: HTML =
            "<p class=\"acts\"><a class=\"button\" href=\"\(home)/plan/\(id).pdf\">Download PDF</a></p>"
        return frame(invoice.title, in: "Plan", heading: "\(invoice.title)", "\(invoice.html)\(download)")
    }
}
