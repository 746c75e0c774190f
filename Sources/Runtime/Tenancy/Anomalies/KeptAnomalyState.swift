internal import Admission
internal import ControlPlane
internal import Cryptography

/// The history of an identity, as stored in the control database.
///
///     name          project:<id>  key:<id>  leaderboard:<project>/<id>
///     text          hexadecimal digits of
///       for a leaderboard only:
///         u8        0 if higher scores are better, 1 if lower ones are
///         u32       intervals since the last score, little-endian
///       u8…         the state, as in AnomalyState+Encoding.swift
struct KeptAnomalyState: Sendable {
    enum Subject: Hashable, Sendable {
        case project(ProjectID)
        case key(KeyID)
        case leaderboard(ScoredLeaderboard, ScoreTally.Better, quietIntervals: Int)
    }

    let subject: Subject
    let state: AnomalyState

    init(_ subject: Subject, _ state: AnomalyState) {
        self.subject = subject
        self.state = state
    }

    /// Nil for a format that isn't written here; the history then starts again.
    init?(name: String, text: String) {
        guard let colon = name.firstIndex(of: ":"), var bytes = [UInt8](hexadecimal: text.utf8)?[...] else {
            return nil
        }
        let rest = name[name.index(after: colon)...]
        switch name[..<colon] {
        case "project":
            guard let id = ProjectID(String(rest)) else { return nil }
            subject = .project(id)
        case "key":
            guard let id = KeyID(String(rest)) else { return nil }
            subject = .key(id)
        case "leaderboard":
            guard let slash = rest.firstIndex(of: "/"), let project = ProjectID(String(rest[..<slash])),
                bytes.count > 5, bytes[0] <= 1
            else { return nil }
            let quiet = bytes[1...4].reversed().reduce(0) { $0 << 8 | Int($1) }
            subject = .leaderboard(
                ScoredLeaderboard(project: project, id: String(rest[rest.index(after: slash)...])),
                bytes[0] == 0 ? .higher : .lower, quietIntervals: quiet)
            bytes = bytes.dropFirst(5)
        default: return nil
        }
        guard let state = AnomalyState(encoded: bytes) else { return nil }
        self.state = state
    }

    var name: String {
        switch subject {
        case .project(let id): "project:\(id)"
        case .key(let id): "key:\(id)"
        case .leaderboard(let leaderboard, _, _): "leaderboard:\(leaderboard.project)/\(leaderboard.id)"
        }
    }

    var text: String {
        var bytes: [UInt8] = []
        if case .leaderboard(_, let better, let quietIntervals) = subject {
            bytes.append(better == .higher ? 0 : 1)
            withUnsafeBytes(of: UInt32(clamping: quietIntervals).littleEndian) { bytes += $0 }
        }
        return (bytes + state.encoded()).hexadecimal
    }

    /// Not every database can look up any name. A leaderboard with an unsuitable one begins a new history at each
    /// start.
    var canBeKept: Bool { name.utf8.count <= 500 && !name.utf8.contains(0) }
}
