import Tenancy
import Admission
import HTTPServing
import NIOCore
import NodeSettings

extension ListenerConfiguration {
    /// Sets the address, and the limits that all HTTP listeners share.
    mutating func listen(at address: Settings.Address, _ settings: Settings) {
        (host, port) = address
        client = { [proxies = settings.trustedProxies] peer in
            IPAddress(peer).flatMap { address in
                proxies.contains { $0.contains(address) } ? nil : address.site.description
            }
        }
        limits.idleTimeout = .seconds(Int64(settings.httpIdleSeconds))
        limits.bodyBytesPerSecondMin = settings.httpBodyRateMin
    }
}
