import Formats

/// The result of one of `laurel doctor`'s checks. Every warning and problem comes with advice.
struct Finding: Sendable {
    enum Level: String {
        case ok, warning, problem
    }

    enum Check: String, CaseIterable {
        case settings, ports, disk, memory, certificates, sync, postgres, control, history, nats, log, node, cluster
        case regions, versions, clocks, checkpoints, feed, idempotency, webhooks, requests, latency, backup, plans
        case protection, configuration, network, mail, jobs
    }

    let level: Level
    let check: Check
    let message: String
    let advice: String?

    static func ok(_ check: Check, _ message: String) -> Finding {
        Finding(level: .ok, check: check, message: message, advice: nil)
    }

    static func warning(_ check: Check, _ message: String, _ advice: String) -> Finding {
        Finding(level: .warning, check: check, message: message, advice: advice)
    }

    static func problem(_ check: Check, _ message: String, _ advice: String) -> Finding {
        Finding(level: .problem, check: check, message: message, advice: advice)
    }

    var json: JSONValue {
        [
            "level": .string(level.rawValue), "check": .string(check.rawValue), "message": .string(message),
            "advice": advice.map { .string($0) } ?? .null,
        ]
    }

    var text: String {
        let columns = [(level.rawValue, 9), (check.rawValue, 14)]
        let head = columns.map { $0 + String(repeating: " ", count: $1 - $0.count) }.joined()
        let lines = (message + (advice.map { "\n-> " + $0 } ?? "")).split(separator: "\n")
        let indentation = String(repeating: " ", count: head.count)
        return head + lines.map { Output.printable(String($0)) }.joined(separator: "\n" + indentation)
    }
}
