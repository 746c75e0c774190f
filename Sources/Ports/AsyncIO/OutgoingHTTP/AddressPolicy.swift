package import Admission

/// The IP addresses that a request may go to. A tenant must not reach internal servers through Laurel.
///
/// A host's forbidden addresses are skipped. Refusing the whole host would be no safer, because the client connects to
/// the very address that was checked.
package struct AddressPolicy: Sendable {
    /// For URLs that the operator chooses.
    package static let unrestricted = AddressPolicy { _ in true }
    /// How many addresses are tried for one request.
    private static let candidateCountMax = 5

    private let allows: @Sendable (IPAddress) -> Bool

    package init(allowing allows: @escaping @Sendable (IPAddress) -> Bool) { self.allows = allows }

    /// One or more addresses to try, alternating between IPv4 and IPv6, since a whole family may be unreachable (RFC 8305).
    package func candidates(among found: [IPAddress]) throws(OutgoingError) -> [IPAddress] {
        if found.isEmpty { throw .unknownHost }
        let allowed = found.filter(allows)
        guard let first = allowed.first else { throw .forbiddenAddress(found[0]) }
        if allowed.count == 1 { return allowed }
        let families = [allowed.filter { $0.isV4 == first.isV4 }, allowed.filter { $0.isV4 != first.isV4 }]
        var candidates: [IPAddress] = []
        for index in 0..<Self.candidateCountMax {
            for family in families where index < family.count { candidates.append(family[index]) }
        }
        return Array(candidates.prefix(Self.candidateCountMax))
    }
}
