import HTTPServing
import NIOCore
import NodeSettings

extension ListenerConfiguration {
    /// Sets the address, and the limits that all HTTP listeners share.
    mutating func listen(at address: Settings.Address, _ settings: Settings) {
        (host, port) = address
        limits.idleTimeout = .seconds(Int64(settings.httpIdleSeconds))
        limits.bodyBytesPerSecondMin = settings.httpBodyRateMin
    }
}
