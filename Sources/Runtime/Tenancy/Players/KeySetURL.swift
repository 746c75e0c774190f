package import Admission

/// The URL of an identity provider's keys or ticket service: `https://host[:443|:8443]/path`, where the host is a name or
/// an IPv4 address. In the private ranges that the operator allows, it may use HTTP and any port.
package struct KeySetURL: Hashable, Sendable {
    private let address: WebAddress
    private let privateRanges: [AddressRange]
    /// An encoded query to append. It is kept out of `text`, because it can be long and secret.
    package var query: String?
    /// The project that pays for the lookup of the host.
    package var payer: String?

    package static let ports = [443, 8443]

    package init?(_ text: String, privateRanges: [AddressRange] = []) {
        guard let address = WebAddress(text), !address.host.contains(":") else { return nil }
        self.address = address
        self.privateRanges = privateRanges
        if isStandard { return }
        // A name is checked once it is resolved.
        if let literal = IPAddress(address.host), !mayConnect(to: literal) { return nil }
        if privateRanges.isEmpty { return nil }
    }

    package var text: String { address.text }
    /// In lower case. The address that it resolves to must pass `mayConnect` before anything is sent there.
    package var host: String { address.host }
    package var port: Int { address.port }
    /// With the query of `text`.
    package var path: String { address.path }

    package func mayConnect(to resolved: IPAddress) -> Bool {
        (isStandard && resolved.isPublic) || privateRanges.contains { $0.contains(resolved) }
    }

    /// Whether the host is unacceptable whatever DNS returns.
    package var isKnownToBeRefused: Bool {
        if let literal = IPAddress(host) { return !mayConnect(to: literal) }
        let last = host.split(separator: ".").last ?? ""
        if last == "localhost" {
            return !["127.0.0.1", "::1"].compactMap { IPAddress($0) }.contains(where: mayConnect)
        }
        // Resolvers read `127.1` and `0x7f000001` as addresses.
        return last.allSatisfy(\.isNumber) || last.hasPrefix("0x")
    }

    private var isStandard: Bool { address.isSecure && Self.ports.contains(address.port) }
}

package enum KeySetFetchError: Error, Hashable, Sendable {
    /// The host's address isn't on the public internet.
    case addressNotPublic
    case unknownHost
    case status(Int)
    case timeout
}
