internal import ControlPlane
package import Telemetry

extension RequestInFlight {
    /// Names the caller's project, and their player or else their key.
    package func identify(_ caller: Caller) {
        identify(caller) {
            set(project: caller.project.text)
            guard let player = caller.userName else { return set("key", id: caller.key?.text ?? "") }
            player.withUnsafeBytes { set("player", id: $0) }
        }
    }
}
