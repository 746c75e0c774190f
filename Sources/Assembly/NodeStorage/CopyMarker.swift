import Cryptography
package import NodeSettings

/// The file `copy` in the data directory of a node that belongs to a copy of another installation.
///
/// Each line has the digest of a setting that says where the copy keeps its data. So a copy that is started with the
/// original's settings stops before it connects to the original's log or databases.
package enum CopyMarker {
    package static func write(in directory: String, _ settings: Settings) throws {
        let lines = places(settings).map { "\($0.key): \(digest($0.value))\n" }
        try DataDirectory.create(directory)
        try DataDirectory.write(lines.joined(), to: directory + "/copy", mode: 0o600)
    }

    /// Whether the data directory is a copy's. Throws if it is, and the settings name another cluster or database.
    package static func check(_ settings: Settings) throws -> Bool {
        let path = settings.dataDirectory + "/copy"
        guard let lines = try DataDirectory.read(path)?.split(separator: "\n") else { return false }
        for case (let key, let value?) in places(settings) {
            guard let line = lines.first(where: { $0.hasPrefix("\(key):") }), !line.hasSuffix(digest(value)) else {
                continue
            }
            throw StartError(
                "\(key): this node is a copy, and wasn't restored with this value, which may be the original's. "
                    + "Use the settings of the restore. If the value is the copy's own, remove its line from \(path)")
        }
        return true
    }

    /// A value is nil if it names nothing outside of the data directory.
    private static func places(_ settings: Settings) -> [(key: String, value: String?)] {
        [("cluster", settings.cluster.name), ("control", settings.controlURL), ("history", settings.historyURL)]
    }

    private static func digest(_ value: String?) -> String {
        value.map { SHA256.digest(of: Array($0.utf8)).bytes.hexadecimal } ?? "none"
    }
}
