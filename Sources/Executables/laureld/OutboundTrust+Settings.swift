import Foundation
import HTTPServing
import Logging
import NodeSettings
import NodeStartup

extension OutboundTrust {
    init(_ context: StartContext) throws {
        let chosen = context.settings.outboundAuthority
        self = .system
        guard let path = chosen ?? ProcessInfo.processInfo.environment["SSL_CERT_FILE"], !path.isEmpty else { return }
        do { self = try OutboundTrust(addingFile: path) } catch {
            let problem = "\(path) isn't a readable PEM file with certificates"
            if chosen != nil { throw StartError("outbound-authority: \(problem)") }
            // The variable may be meant for other programs.
            context.logger.warning("SSL_CERT_FILE is ignored: \(problem)")
        }
    }
}
