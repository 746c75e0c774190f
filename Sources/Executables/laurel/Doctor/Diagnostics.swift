import Formats

/// The faults that the nodes have found themselves, from `GET diagnostics`.
struct Diagnostics {
    let nodes: [JSONValue]

    var findings: [Finding] {
        var findings = listed(in: "faults", as: .problem) + listed(in: "warnings", as: .warning)
        if let names = names(where: { $0[text: "state"] == "unreachable" }) {
            let advice = "Check their logs, and the cluster-listen port between the nodes."
            findings.append(.problem(.node, "No response from \(names).", advice))
        }
        if let names = names(where: { $0[text: "state"] == "unsupported" }) {
            findings.append(Self.unsupported(by: names))
        }
        if let names = names(where: { $0[text: "state"] == "checked" && $0[list: "faults"].isEmpty }) {
            findings.append(.ok(.node, "The health checks pass on \(names)."))
        }
        return findings
    }

    static func unsupported(by names: String) -> Finding {
        .warning(
            .node, "The version on \(names) has no health checks.",
            "Upgrade it to check its memory, disk, clock and dependencies.")
    }

    /// - Parameter node: an item of the cluster's status
    func uptimeSeconds(of node: JSONValue) -> Int64? {
        nodes.first { $0[cell: "id"] == node[cell: "id"] }?[number: "uptime_seconds"]
    }

    /// A fault that several nodes have is shown once. Kinds of a newer version appear under `node`.
    private func listed(in list: String, as level: Finding.Level) -> [Finding] {
        var distinct: [JSONValue] = []
        for fault in nodes.flatMap({ $0[list: list] }) where !distinct.contains(fault) { distinct.append(fault) }
        return distinct.map { fault in
            let names = names { $0[list: list].contains(fault) } ?? ""
            return Finding(
                level: level, check: Finding.Check(rawValue: fault[cell: "kind"]) ?? .node,
                message: "\(names): \(fault[text: "message"] ?? "")", advice: fault[text: "advice"] ?? "")
        }
    }

    private func names(where isIncluded: (JSONValue) -> Bool) -> String? {
        let names = nodes.filter(isIncluded).map { $0[cell: "name"] }.sorted()
        return names.isEmpty ? nil : names.joined(separator: ", ")
    }
}
