import HTTPServing
import Admission
import NIOCore
import Telemetry
import Tenancy

/// Facts about a request that aren't in the request itself.
struct GatewayContext: Sendable {
    /// The other end of the connection; nil if it has no IP address.
    let peer: IPAddress?
    /// The client: the peer, or the one for which a proxy asks (see `TrustedProxies`).
    var client: IPAddress?
    /// The client's country, if a trusted proxy names it.
    var country: CountryCode?
    /// The last API key on the connection; nil if that isn't kept.
    var knownKey: KnownKey?
    /// The request's body, if it arrived with its head.
    var body: ByteBuffer?
    /// Collects what the access log and CORS need to know; nil if neither is in use.
    var exchange: RequestNotes?
    /// Nil without telemetry.
    var watch: RequestWatch?
    /// When the short path began the request; nil if it didn't, or without an access log.
    var startTime: NIODeadline?
    var handover: Handover?
    /// Set if the short path has asked the `LoadShedder`.
    var ticket: LoadShedder.Ticket?
    var inFlight: RequestInFlight?

    init(peer address: SocketAddress?) { self.init(address: IPAddress(address)) }

    /// For all requests of a connection.
    init(connection address: SocketAddress?) {
        self.init(peer: address)
        knownKey = KnownKey()
    }

    init(address: IPAddress?) { (peer, client) = (address, address) }
}

extension BodyCharge {
    /// By address too, so that one device can't use up its game's share.
    init(_ inquiry: Inquiry) {
        self.init(to: "\(inquiry.project) \(inquiry.context.client?.site.description ?? "")")
    }
}
