package import ControlPlane
package import Formats
package import UseCases

extension Rate {
    package var json: JSONValue {
        ["requests": .integer(requests), "seconds": .integer(seconds), "burst": .integer(burst)]
    }

    /// Nil if it is missing, or invalid, which is reported.
    package static func read(_ reader: ObjectReader, _ name: String) -> Rate? {
        guard let rate = reader.object(name) else { return nil }
        let requests = rate.integer("requests", in: 1...10_000_000, required: true)
        let seconds = rate.integer("seconds", in: 1...86_400, required: true)
        let burst = rate.integer("burst", in: 1...10_000_000, required: true)
        rate.end()
        guard let requests, let seconds, let burst else { return nil }
        return Rate(requests: Int(requests), seconds: Int(seconds), burst: Int(burst))
    }

    /// Whether this rate allows no more than the other one.
    func fits(_ allowed: Rate) -> Bool {
        requests * allowed.seconds <= allowed.requests * seconds && burst <= allowed.burst
    }
}

extension Quota {
    package var json: JSONValue {
        let limits: JSONValue = [
            "requests_per_month": .optional(requestsPerMonth), "leaderboards": .optional(leaderboards),
            "entries": .optional(entries), "stored_bytes": .optional(storedBytes), "streams": .optional(streams),
            "projects": .optional(projects), "keys": .optional(keys), "rate": rate?.json ?? .null,
            "soft": .boolean(isSoft == true),
        ]
        return historyBytes.map { limits.merged(with: ["history_bytes": .integer($0)]) } ?? limits
    }

    /// A field that is missing or null has no limit.
    package static func read(_ reader: ObjectReader) -> Quota {
        func limit(_ name: String) -> Int64? { reader.integer(name, in: 0...(1 << 53)) }
        var quota = Quota(
            requestsPerMonth: limit("requests_per_month"), leaderboards: limit("leaderboards"),
            entries: limit("entries"), storedBytes: limit("stored_bytes"), streams: limit("streams"),
            projects: limit("projects"), keys: limit("keys"), rate: Rate.read(reader, "rate"))
        quota.historyBytes = limit("history_bytes")
        quota.isSoft = reader.flag("soft") ? true : nil
        reader.end()
        return quota
    }
}
