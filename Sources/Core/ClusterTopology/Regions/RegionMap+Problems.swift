internal import Leaderboards

extension RegionMap {
    /// The problems of the map, each with its place.
    package var problems: [String] {
        var problems: [String] = []
        if epoch == 0 { problems.append("epoch: must be at least 1") }
        if regions.isEmpty { problems.append("regions: must not be empty") }
        if regions.count > Self.regionCountMax {
            problems.append("regions: \(regions.count) are more than \(Self.regionCountMax)")
        }
        for (index, region) in regions.enumerated() {
            let place = "regions[\(index)]"
            if !Self.isName(region.name) {
                problems.append("\(place).name: '\(region.name)' must be 1 to 32 letters, digits, - or _")
            }
            if !Self.isName(region.cluster) {
                problems.append("\(place).cluster: '\(region.cluster)' must be 1 to 32 letters, digits, - or _")
            }
            if regions[..<index].contains(where: { $0.name == region.name }) {
                problems.append("\(place).name: '\(region.name)' is given twice")
            }
            // A mirror has the name of its origin's stream, which includes the cluster's name.
            if regions[..<index].contains(where: { $0.cluster == region.cluster }) {
                problems.append("\(place).cluster: '\(region.cluster)' belongs to another region")
            }
            if let domain = region.logDomain, !Self.isName(domain) {
                problems.append("\(place).log_domain: '\(domain)' must be 1 to 32 letters, digits, - or _")
            }
            if let domain = region.logDomain, regions[..<index].contains(where: { $0.logDomain == domain }) {
                problems.append("\(place).log_domain: '\(domain)' belongs to another region")
            }
            if region.gateways.isEmpty { problems.append("\(place).gateways: must not be empty") }
            if Set(region.gateways).count != region.gateways.count {
                problems.append("\(place).gateways: one is given twice")
            }
        }
        if region(named: defaultHome) == nil { problems.append("homes.default: there is no region '\(defaultHome)'") }
        if rules.count > Self.ruleCountMax {
            problems.append("homes.rules: \(rules.count) are more than \(Self.ruleCountMax)")
        }
        for (index, rule) in rules.enumerated() where region(named: rule.home) == nil {
            problems.append("homes.rules[\(index)].home: there is no region '\(rule.home)'")
        }
        return problems + measuring.problems
    }

    static func isName(_ text: String) -> Bool {
        1...32 ~= text.utf8.count && text.utf8.allSatisfy(\.isNameByte)
    }
}

extension Measuring {
    fileprivate var problems: [String] {
        var problems: [String] = []
        func check(_ isRight: Bool, _ name: String, _ range: String) {
            if !isRight { problems.append("measuring.\(name): is not \(range)") }
        }
        check(.milliseconds(100)...(.seconds(60)) ~= interval, "interval_ms", "100 to 60000")
        check(0.01...1 ~= smoothing, "smoothing", "0.01 to 1")
        check(0...1 ~= hysteresis, "hysteresis", "0 to 1")
        check(.zero...(.seconds(10)) ~= hysteresisTime, "hysteresis_ms", "0 to 10000")
        check(1...100 ~= failureCountMax, "failures", "1 to 100")
        return problems
    }
}
