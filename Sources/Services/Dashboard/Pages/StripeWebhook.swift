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
        let body: ByteBuffer
        do {
            body = try await BodyCharge(to: visit.site).collect(visit.request.body, upTo: bodyByteCountMax)
        } catch is BodyCharge.ShareExceeded {
            throw Upload.busy
        } catch is NIOTooManyBytesError {
            throw AdminProblem(.bodyTooLarge, "The event is larger than 1 MiB.")
        } catch {
            throw AdminProblem(.invalidFields, "The event is incomplete.")
        }
        try await visit.admin.receivePaymentWebhook(
            Array(body.readableBytesView), signature: visit.request.headers[signature] ?? "")
        return Response(status: .noContent)
    }
}
