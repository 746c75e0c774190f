internal import Foundation
internal import Leaderboards

/// The system's tzdata, in `TZDIR` or `/usr/share/zoneinfo`.
///
/// All zones are read at once, so that no request waits for a file and an update can't mix two versions.
package struct SystemTimeZones: Sendable {
    /// Such as `2026c`; `unknown` if the files don't say, and `built-in` if there are none.
    package private(set) var version = "unknown"
    /// What couldn't be read.
    package private(set) var remarks: [String] = []
    private var zones: [String: ZoneTransitions] = [:]
    private let directory: String

    /// Reads the rules and makes them those of the process.
    package static func install() -> SystemTimeZones {
        let chosen = ProcessInfo.processInfo.environment["TZDIR"] ?? ""
        let found = SystemTimeZones(directory: chosen.isEmpty ? "/usr/share/zoneinfo" : chosen)
        TimeZoneRules.install(found.zones)
        return found
    }

    private init(directory: String) {
        self.directory = directory
        readFolder("")
        if zones.isEmpty {
            version = "built-in"
            remarks = ["No time zones can be read in \(directory). Install tzdata: the built-in rules may be outdated."]
        } else {
            readIndex()
        }
    }

    private mutating func readFolder(_ folder: String) {
        let files = FileManager.default
        do {
            // Tables and the variants `posix` and `right` are in lower case.
            for entry in try files.contentsOfDirectory(atPath: "\(directory)/\(folder)")
            where entry.first?.isUppercase == true {
                let (name, path) = (folder + entry, "\(directory)/\(folder)\(entry)")
                if !folder.isEmpty, let zone = Self.zone(at: path) {
                    zones[name] = zone
                } else if access(path + "/", F_OK) == 0 {
                    readFolder(name + "/")
                } else if !folder.isEmpty {
                    remarks.append("\(path) can't be read, so its built-in rules are used.")
                }
            }
        } catch {
            remarks.append("\(directory)/\(folder) can't be listed, so its built-in rules are used: \(error)")
        }
    }

    /// Nil for a folder too.
    private static func zone(at path: String) -> ZoneTransitions? {
        contents(at: path).flatMap { ZoneTransitions(tzif: $0) }
    }

    /// There are hundreds of small files, and `FileManager` takes several times as long for each.
    private static func contents(at path: String) -> [UInt8]? {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var status = stat()
        guard fstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
        let bytes = [UInt8](unsafeUninitializedCapacity: status.st_size) { bytes, count in
            count = max(0, read(file, bytes.baseAddress, status.st_size))
        }
        return bytes.count == status.st_size ? bytes : nil
    }

    /// Reads the version, and old names such as `Canada/Pacific`, whose files some systems leave out.
    private mutating func readIndex() {
        guard let index = Self.contents(at: "\(directory)/tzdata.zi") else { return }
        for start in index.indices where start == 0 || index[start - 1] == 0x0A {
            guard index[start] == UInt8(ascii: "#") || index[start] == UInt8(ascii: "L") else { continue }
            let line = index[start...].prefix { $0 != 0x0A }
            let words = line.split(separator: 0x20).map { String(decoding: $0, as: UTF8.self) }
            guard words.count == 3 else { continue }
            if words[1] == "version" { version = words[2] }
            if words[0] == "L", zones[words[2]] == nil { zones[words[2]] = zones[words[1]] }
        }
    }
}
