internal import Leaderboards
internal import RedisProtocol

/// The scripts that a node's clients have sent, by project and digest. The least recently used ones are evicted.
struct ScriptCache {
    private static let projectCountMax = 500
    private static let projectByteCountMax = 4 << 20

    private var scripts: [String: [String: (script: Script, lastUse: Int)]] = [:]
    private var bytes = FairShare<String>(capacity: 64 << 20)
    private var useCount = 0

    mutating func script(_ digest: String, of project: String) -> Script? {
        useCount += 1
        scripts[project]?[digest]?.lastUse = useCount
        return scripts[project]?[digest]?.script
    }

    mutating func add(_ script: Script, to project: String) {
        guard self.script(script.digest, of: project) == nil else { return }
        scripts[project, default: [:]][script.digest] = (script, useCount)
        bytes.charge(Self.size(of: script), to: project)
        while scripts[project]?.count ?? 0 > Self.projectCountMax || bytes[project] > Self.projectByteCountMax {
            evict(from: project)
        }
        while bytes.free < 0, let heaviest = bytes.heaviest { evict(from: heaviest) }
    }

    mutating func flush(_ project: String) {
        scripts[project] = nil
        bytes.release(bytes[project], of: project)
    }

    private mutating func evict(from project: String) {
        guard let oldest = scripts[project]?.values.min(by: { $0.lastUse < $1.lastUse })?.script else { return }
        scripts[project]?[oldest.digest] = nil
        bytes.release(Self.size(of: oldest), of: project)
        if bytes[project] == 0 { scripts[project] = nil }
    }

    private static func size(of script: Script) -> Int { script.source.count + 256 }
}
