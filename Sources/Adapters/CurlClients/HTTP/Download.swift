package import AsyncIO

/// A response whose body one task reads in parts. Releasing it ends the transfer.
package final class Download {
    /// The status and the headers.
    package let head: OutgoingResponse
    private let transfer: Transfer
    private let loop: TransferLoop

    init(_ transfer: Transfer, on loop: TransferLoop) throws(OutgoingError) {
        let response = try transfer.buffer.response()
        head = OutgoingResponse(status: response.status, headers: response.headers)
        self.transfer = transfer
        self.loop = loop
    }

    deinit { loop.cancel(transfer) }

    /// Nil after the last part.
    package func next() async throws(OutgoingError) -> [UInt8]? {
        await loop.wait(for: .bytes, of: transfer)
        let (bytes, wasPaused) = try transfer.buffer.take()
        if wasPaused { loop.post(.resume(transfer)) }
        return bytes.isEmpty ? nil : bytes
    }

    /// The rest of the body.
    package func collect(upTo byteCountMax: Int) async throws(OutgoingError) -> [UInt8] {
        var bytes: [UInt8] = []
        while let part = try await next() {
            bytes += part
            if bytes.count > byteCountMax { throw .responseTooLong }
        }
        return bytes
    }
}
