import ControlPlane
import Formats
import UseCases

extension Plan {
    /// The change applies immediately to all tenants with this plan.
    func changed(name: String?, quota patch: JSONValue?) throws -> Change<Plan> {
        var plan = self
        if let name { plan.name = name }
        if let patch {
            let findings = Findings()
            plan.quota = Quota.read(ObjectReader(quota.json.merged(with: patch), at: "quota", findings))
            try findings.check()
        }
        guard plan != self else { return .none(self) }
        var details: [String] = []
        if plan.name != self.name { details.append("name '\(self.name)' → '\(plan.name)'") }
        if plan.quota != quota { details.append("\(quota.json) → \(plan.quota.json)") }
        return Change("plan.change", plan, of: nil, detail: details.joined(separator: ", "))
    }
}
