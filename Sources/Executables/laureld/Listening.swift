import HostProcess
import NIOCore
import NodeSettings
import ServiceLifecycle

/// A server that reports in one sentence why it can't listen.
///
/// Addresses are checked before anything is opened, but another program may take one in the meantime.
struct Listening: Service, CustomStringConvertible {
    let server: any Service
    let address: ListeningAddress?

    /// Appears in the log instead of the server's properties.
    var description: String { "the listener \(address?.setting ?? "")" }

    func run() async throws {
        do { try await server.run() } catch let error as IOError {
            guard let address else { throw error }
            throw StartError(address.meaning(of: error.errnoCode))
        }
    }
}
