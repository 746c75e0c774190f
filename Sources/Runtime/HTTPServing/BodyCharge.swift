package import HummingbirdCore
import Leaderboards
package import NIOCore

/// The memory of a request's body while it arrives, out of one budget for all listeners.
///
/// A body must keep arriving, and each piece is checked. So a payer who has more than their share soon loses it.
package struct BodyCharge: Sendable {
    package struct ShareExceeded: Error {}

    private static let budget = FairShare<String>.Budget(byteCountMax: 128 << 20)
    private let reservation: FairShare<String>.Reservation

    package init(to payer: String) { reservation = .init(of: payer, in: Self.budget) }

    package func hold(_ byteCount: Int) throws(ShareExceeded) {
        guard reservation.hold(byteCount) else { throw ShareExceeded() }
    }

    package func collect(_ body: RequestBody, upTo byteCountMax: Int) async throws -> ByteBuffer {
        var whole = ByteBuffer()
        for try await piece in body {
            whole.writeImmutableBuffer(piece)
            guard whole.readableBytes <= byteCountMax else { throw NIOTooManyBytesError(maxBytes: byteCountMax) }
            try hold(whole.capacity)
        }
        return whole
    }
}
