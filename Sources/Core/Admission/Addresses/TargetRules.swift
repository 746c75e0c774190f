/// Where tenants may have requests sent: to addresses on the public internet, and to ranges that the operator allows.
///
/// A name is resolved once, every address that it has is checked, and the connection goes to one that was checked.
package struct TargetRules: Sendable {
    private let allowed: [AddressRange]

    package init(allowing allowed: [AddressRange] = []) { self.allowed = allowed }

    /// Why nothing is sent to an address. Nil if it may be.
    ///
    /// - Parameter isSecure: whether the connection is encrypted, which it must be on the internet
    package func problem(with address: IPAddress, isSecure: Bool) -> String? {
        if allowed.contains(where: { $0.contains(address) }) { return nil }
        guard address.isPublic else {
            return
                "\(address) is a private address, which Laurel never calls. Use one that can be reached from outside."
        }
        return isSecure ? nil : "The address must begin with https://, since everybody on the way could read it."
    }

    /// The problem with the address of an endpoint, as far as its text shows it.
    package func problem(withURL text: String) -> String? {
        guard let address = WebAddress(text) else {
            return "It must be an address such as https://hooks.example.com/laurel, without user, password or #."
        }
        if let ip = IPAddress(address.host) { return problem(with: ip, isSecure: address.isSecure) }
        if address.host == "localhost" || address.host.hasSuffix(".localhost") {
            return problem(with: IPAddress(v4: 0x7F00_0001), isSecure: address.isSecure)
        }
        // A name may belong to an allowed range.
        return address.isSecure || !allowed.isEmpty
            ? nil : "The address must begin with https://, since everybody on the way could read it."
    }
}
