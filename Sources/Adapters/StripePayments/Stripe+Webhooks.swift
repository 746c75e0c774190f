import ControlPlane
import Cryptography
import Formats
package import Leaderboards

extension Stripe {
    /// The default of Stripe's own libraries.
    private static let toleranceSeconds: Int64 = 300

    package func customer(ofWebhook body: [UInt8], signature: String, at now: Timestamp) throws -> String? {
        try verify(body, signature: signature, at: now)
        guard let event = try? body.withUnsafeBytes({ try JSONValue($0) }) else {
            throw PaymentError.invalidWebhook("The body isn't JSON.")
        }
        if event["livemode"] == .boolean(isTestMode) {
            throw PaymentError.invalidWebhook(
                "One of stripe-secret-key and stripe-webhook-secret is for live mode, and the other for test mode.")
        }
        let field = event["type"] == .string("customer.deleted") ? "id" : "customer"
        guard case .string(let customer)? = event["data"]?["object"]?[field] else { return nil }
        return customer
    }

    /// - Parameter signature: `t=SECONDS,v1=HEX`, with several `v1` while the secret is being rotated
    private func verify(_ body: [UInt8], signature: String, at now: Timestamp) throws {
        func values(_ prefix: String) -> [Substring] {
            signature.split(separator: ",").filter { $0.hasPrefix(prefix) }.map { $0.dropFirst(prefix.count) }
        }
        guard let seconds = values("t=").first.flatMap({ Int64($0) }) else {
            throw PaymentError.invalidWebhook("The Stripe-Signature header is missing or malformed.")
        }
        let expected = HMAC.code(of: Array("\(seconds).".utf8) + body, key: webhookSecret.utf8)
        let codes = values("v1=").compactMap { [UInt8](hexadecimal: $0.utf8) }
        guard codes.contains(where: { expected.verifies($0) }) else {
            throw PaymentError.invalidWebhook("The signature doesn't match stripe-webhook-secret.")
        }
        guard seconds >= now.milliseconds / 1000 - Self.toleranceSeconds else {
            throw PaymentError.invalidWebhook("The signature is more than five minutes old.")
        }
    }
}
