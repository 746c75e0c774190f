import Billing
import EventHistories
import Formats

/// A notice in words.
struct Warning {
    let subject: String
    let text: String
    /// The dashboard page to act on, relative to the project.
    let page: String

    /// Nil for notices that aren't mailed.
    init?(_ notice: Notice, tenant: String, project: String) {
        let percent = notice.number("percent")
        switch notice.kind {
        case .budgetReached:
            subject = "\(tenant) has reached \(percent)% of its monthly budget"
            text = "\(tenant) has used \(notice.usage). A budget only warns: it doesn't stop your games."
            page = "plan"
        case .limitReached:
            let stops = notice.data["stops"] == .boolean(true)
            let remedy =
                notice.string("meter") == "requests"
                ? "Change your plan, or wait for the next month (UTC)." : "Delete some data, or change your plan."
            let consequence =
                switch (notice.string("meter") == "history_bytes", notice.text("grace_until")) {
                case (true, let end?): "From \(end) on, its oldest history is dropped. Rankings aren't affected."
                case (true, nil): "At the limit, its oldest history is dropped. Rankings aren't affected."
                case (false, let end?):
                    "More of its data counts since an upgrade. Your game keeps running until \(end). "
                        + "Free some space or change your plan by then."
                case (false, nil) where percent == 95:
                    "With fair shares, the rest is for secret keys, and players' requests are refused. \(remedy)"
                case (false, nil) where percent == 90:
                    "With fair shares, players' new entries are refused between 90% and 95%. \(remedy)"
                case (false, nil) where stops: "Requests that exceed the limit are refused. \(remedy)"
                case (false, nil): "Your game keeps running beyond the limit."
                }
            subject = "\(project) has reached \(percent)% of a plan limit"
            text = "\(project) has used \(notice.usage). \(consequence)"
            page = "plan"
        case .endpointDisabled:
            let reason = notice.string("reason") == "gone" ? "returned 410 Gone" : "keeps failing"
            subject = "A webhook of \(project) is paused"
            text = """
                Laurel has stopped sending events to \(notice.string("url")) because it \(reason). \
                Fix the endpoint, then resume it in the dashboard.
                """
            page = "connections/\(notice.string("endpoint"))"
        case .reviewOpened: return nil
        }
    }
}

extension Notice {
    /// `80.15 of 100.00 EUR in 2026-03`
    fileprivate var usage: String {
        let currency = Currency(rawValue: string("currency"))
        let amounts = [number("used"), number("limit")].map { currency?.text($0) ?? String($0) }
        let unit = currency?.rawValue ?? string("meter").replacing("_", with: " ")
        return "\(amounts[0]) of \(amounts[1]) \(unit) in \(string("month"))"
    }

    fileprivate func string(_ name: String) -> String { text(name) ?? "" }

    fileprivate func number(_ name: String) -> Int64 {
        if case .integer(let number)? = data[name] { number } else { 0 }
    }
}
