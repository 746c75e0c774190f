import Foundation

/// Kills what the tests started if they are themselves killed: a shell that outlives them by a moment.
final class Undertaker: Sendable {
    static let shared = Undertaker()
    private let input: Int32

    private init() {
        // Reads "id signal" and "id" until the tests are gone, however they went.
        let script = """
            declare -A signals
            while read -r id signal; do
                if [ -n "$signal" ]; then signals[$id]=$signal; else unset "signals[$id]"; fi
            done
            for id in "${!signals[@]}"; do kill "-${signals[$id]}" "$id" 2>/dev/null; done
            """
        do {
            let ends = try ChildProcess.channel()
            // In a group of its own, so that what ends the group of the tests leaves it alive.
            _ = try ChildProcess.spawn(
                ["/bin/bash", "-c", ChildProcess.closing + script], environment: ["PATH=/usr/bin:/bin"], input: ends[0],
                output: nil,
                group: true)
            close(ends[0])
            input = ends[1]
        } catch {
            fatalError("\(error)")
        }
    }

    func watch(_ id: pid_t, lastSignal: Int32) { tell("\(id) \(lastSignal)\n") }
    func forget(_ id: pid_t) { tell("\(id)\n") }

    private func tell(_ line: String) {
        let bytes = Array(line.utf8)
        _ = write(input, bytes, bytes.count)
    }
}
