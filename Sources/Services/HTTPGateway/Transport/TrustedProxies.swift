package import Admission
package import HTTPTypes

/// The proxies whose `X-Forwarded-For` or `Forwarded` header counts.
///
/// Any client can send such a header. Each proxy appends the address that it got the request from, so the list is read
/// from its end: past the trusted proxies, to the first other address. Entries before that one may be forged.
package struct TrustedProxies: Sendable {
    private let ranges: [AddressRange]

    package init(_ ranges: [AddressRange] = []) { self.ranges = ranges }

    /// The client: the peer itself, unless it is a trusted proxy that names another address.
    package func client(of peer: IPAddress?, _ headers: HTTPFields) -> IPAddress? {
        guard !ranges.isEmpty, let peer, contains(peer) else { return peer }
        return client(
            behind: peer, forwardedFor: headers.value(of: .forwardedFor), forwarded: headers.value(of: .forwarded))
    }

    /// The same for a peer that is a trusted proxy.
    func client(behind peer: IPAddress, forwardedFor: String?, forwarded: String?) -> IPAddress {
        // One proxy names one address, which needs no list.
        if forwarded == nil, let forwardedFor, let only = IPAddress(forwardedFor[...]) { return only }
        let one = forwardedFor.map { client(of: peer, Self.addresses(forwardedFor: $0)) }
        let other = forwarded.map { client(of: peer, Self.addresses(forwarded: $0)) }
        guard let one, let other else { return one ?? other ?? peer }
        // A proxy sets one of the headers. If it passes the other one through, the client can forge that one. So if
        // they differ, neither counts.
        return one == other ? one : peer
    }

    /// The client's country, if the peer is a trusted proxy that names it once. If there are two values, one may be the
    /// client's own, and neither counts.
    func country(of peer: IPAddress?, _ headers: HTTPFields, _ name: HTTPField.Name) -> CountryCode? {
        guard !ranges.isEmpty, let peer, contains(peer), headers.contains(name) else { return nil }
        let values = headers[values: name]
        return values.count == 1 ? CountryCode(values[0]) : nil
    }

    private func client(of peer: IPAddress, _ hops: [IPAddress?]) -> IPAddress {
        var client = peer
        for hop in hops.reversed() {
            guard let hop else { break }
            client = hop
            if !contains(hop) { break }
        }
        return client
    }

    func contains(_ address: IPAddress) -> Bool { ranges.contains { $0.contains(address) } }

    /// `203.0.113.7, 2001:db8::1`. Nil for entries that aren't addresses.
    static func addresses(forwardedFor header: String) -> [IPAddress?] {
        header.split(separator: ",", omittingEmptySubsequences: false).map { node($0) }
    }

    /// `for=203.0.113.7;proto=https, for="[2001:db8::1]:4711"` (RFC 7239). Nil for entries that aren't addresses:
    /// hidden names, `unknown`, and anything malformed.
    static func addresses(forwarded header: String) -> [IPAddress?] {
        header.split(separator: ",", omittingEmptySubsequences: false).map { element in
            let values = element.split(separator: ";").compactMap { pair -> Substring? in
                let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                return parts.count == 2 && parts[0].trimmed.lowercased() == "for" ? parts[1] : nil
            }
            guard values.count == 1 else { return nil }
            var value = values[0].trimmed
            if value.count >= 2, value.first == "\"", value.last == "\"" { value = value.dropFirst().dropLast() }
            return node(value)
        }
    }

    /// An address as proxies write it: alone, with a port, or in brackets with or without one.
    private static func node(_ text: Substring) -> IPAddress? {
        let text = text.trimmed
        if text.first == "[" {
            guard let end = text.firstIndex(of: "]") else { return nil }
            let rest = text[text.index(after: end)...]
            guard rest.isEmpty || rest.first == ":" else { return nil }
            return IPAddress(text[text.index(after: text.startIndex)..<end])
        }
        if text.count(where: { $0 == ":" }) == 1 { return IPAddress(text.prefix { $0 != ":" }) }
        return IPAddress(text)
    }
}

extension HTTPField.Name {
    static let forwardedFor = Self("X-Forwarded-For")!
    static let forwarded = Self("Forwarded")!
}
