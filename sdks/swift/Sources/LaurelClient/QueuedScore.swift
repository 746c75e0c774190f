import Foundation

/// A queued score that can be compared with others, to find one that a full queue can spare.
struct QueuedScore {
    private let name: String
    private let isSent: Bool
    /// Scores compete only if they are for the same entry.
    private let entry: [JSON]
    /// Seasons start on a quarter of an hour in every time zone.
    private let quarter: Int
    private let texts: [JSON]
    private let isOrderKnown: Bool
    /// Higher is better, if the order is known.
    private var values: [Double] = []

    /// Nil if every score counts, as in a sum, or if the server will refuse this one.
    ///
    /// - Parameter known: the columns of each leaderboard that the device has fetched
    init?(_ name: String, _ submission: JSON, isSent: Bool, known: JSON) {
        let columns = known[submission["leaderboard"].string ?? ""].array
        guard let texts = submission["scores"].array, let at = submission["at"].date,
            columns == nil || columns?.count == texts.count
        else { return nil }
        (self.name, self.isSent, self.texts, isOrderKnown) = (name, isSent, texts, columns != nil)
        entry = ["leaderboard", "user", "dimensions", "build"].map { submission[$0] }
        quarter = Int(at.timeIntervalSince1970 / 900)
        for (index, text) in texts.enumerated() {
            let column = columns?[index] ?? .null
            guard let value = Double(text.string ?? ""), value.isFinite,
                value >= column["min"].number?.double ?? value, value <= column["max"].number?.double ?? value
            else { return nil }
            switch column["operator"].string ?? "best" {
            case "best": values.append(column["order"] == "asc" ? -value : value)
            case "min" where texts.count == 1: values.append(-value)
            case "max" where texts.count == 1: values.append(value)
            default: return nil
            }
        }
    }

    /// The name of the oldest score that is beaten in its own season or, failing that, by a later score.
    static func spare(among scores: [Self]) -> String? {
        for (isSameSeason, isOrderKnown) in [(true, true), (true, false), (false, true), (false, false)] {
            let key = { (score: Self) -> [JSON] in score.entry + [.string(isSameSeason ? "\(score.quarter)" : "")] }
            let groups = Dictionary(grouping: scores, by: key)
            for score in scores where !score.isSent && score.isOrderKnown == isOrderKnown {
                if score.isBeaten(in: groups[key(score)] ?? []) { return score.name }
            }
        }
        return nil
    }

    private func isBeaten(in group: [Self]) -> Bool {
        let leads = Set(group.filter { $0.quarter >= quarter }.compactMap(lead(of:)))
        if isOrderKnown { return leads.contains { $0 >= 0 } }
        // It must lose in either order, and the operator may be `latest`.
        return group.last?.name != name && leads.contains { leads.contains(-$0) }
    }

    /// The deciding column from 1, negative if the rival is behind. 0 if the rival is equal and came first.
    private func lead(of rival: Self) -> Int? {
        guard rival.texts.count == texts.count else { return nil }
        guard let index = texts.indices.first(where: { texts[$0] != rival.texts[$0] }) else {
            return rival.name < name ? 0 : nil
        }
        if rival.values[index] == values[index] { return nil }
        return rival.values[index] > values[index] ? index + 1 : -index - 1
    }
}
