import Admission
import HTTPServing
import AdminUseCases
import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import UseCases

/// Receives Stripe's events. Stripe retries any that don't get a 2xx response.
enum StripeWebhook {
    private static let bodyByteCountMax = 1 << 20
    private static let signature = HTTPField.Name("Stripe-Signature")!

    static func receive(_ visit: Visit) async throws -> Response {
        guard visit.admin.hooks.payments.provider != nil else { throw AdminProblem.notFound }
        guard
            let body = try? await BodyCharge(to: visit.address?.site.description ?? "").collect(
                visit.request.body, upTo: bodyByteCountMax)
        else {
            throw AdminProblem(.bodyTooLarge, "The event is incomplete or larger than 1 MiB.")
        }
        try await visit.admin.receivePaymentWebhook(
            Array(body.readableBytesView), signature: visit.request.headers[signature] ?? "")
        return Response(status: .noContent)
    }
}
