internal import RedisProtocol

/// The scripts that a node's clients have sent, by project and digest. The least recently used ones are evicted.
struct ScriptCache {
    private struct Project {
        var scripts: [String: (script: Script, lastUse: Int)] = [:]
        var byteCount = 0

        var isOverLimit: Bool { scripts.count > projectCountMax || byteCount > projectByteCountMax }
    }

    private static let projectCountMax = 500
    private static let projectByteCountMax = 4 << 20
    private static let byteCountMax = 64 << 20

    private var projects: [String: Project] = [:]
    private var byteCount = 0
    private var useCount = 0

    mutating func script(_ digest: String, of project: String) -> Script? {
        useCount += 1
        projects[project]?.scripts[digest]?.lastUse = useCount
        return projects[project]?.scripts[digest]?.script
    }

    mutating func add(_ script: Script, to project: String) {
        guard self.script(script.digest, of: project) == nil else { return }
        projects[project, default: Project()].scripts[script.digest] = (script, useCount)
        count(Self.size(of: script), in: project)
        while projects[project]?.isOverLimit == true { evict(from: project) }
        while byteCount > Self.byteCountMax,
            let largest = projects.max(by: { $0.value.byteCount < $1.value.byteCount })?.key
        {
            evict(from: largest)
        }
    }

    mutating func flush(_ project: String) { byteCount -= projects.removeValue(forKey: project)?.byteCount ?? 0 }

    private mutating func evict(from project: String) {
        guard let oldest = projects[project]?.scripts.values.min(by: { $0.lastUse < $1.lastUse })?.script else {
            return
        }
        projects[project]?.scripts[oldest.digest] = nil
        count(-Self.size(of: oldest), in: project)
    }

    private mutating func count(_ growth: Int, in project: String) {
        projects[project]?.byteCount += growth
        byteCount += growth
    }

    private static func size(of script: Script) -> Int { script.source.count + 256 }
}
