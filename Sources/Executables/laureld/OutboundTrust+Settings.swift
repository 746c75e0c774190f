import CurlClients
import Foundation
import Logging
import NodeSettings
import Telemetry

extension OutboundTrust {
    static func configured(by context: StartContext) throws -> OutboundTrust {
        let chosen = context.settings.outboundAuthority
        guard let path = chosen ?? ProcessInfo.processInfo.environment["SSL_CERT_FILE"], !path.isEmpty else {
            return .system
        }
        // Many container images set the variable to the system's bundle, which needn't be parsed at the start.
        if path == systemBundles.first(where: FileManager.default.isReadableFile), chosen == nil { return .system }
        if let trust = OutboundTrust(addingFile: path) { return trust }
        let problem = "\(path) isn't a readable PEM file with certificates"
        if chosen != nil { throw StartError("outbound-authority: \(problem)") }
        // The variable may be meant for other programs.
        context.logger.raise(
            .warning(.configuration, "SSL_CERT_FILE is ignored: \(problem).", advice: "Correct or remove the variable.")
        )
        return .system
    }
}
