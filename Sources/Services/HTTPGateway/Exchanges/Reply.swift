/// Encodes header fields for one version of HTTP.
protocol FieldWriter: ~Copyable {
    mutating func write(_ name: StaticString, _ value: UnsafeRawBufferPointer)
}

/// A response of the short path. It points into its exchange, and is valid only during the call that receives it.
struct Reply {
    let body: UnsafeRawBufferPointer
    let length: UnsafeRawBufferPointer
    let requestID: UnsafeRawBufferPointer
    /// Both are empty without a rate limit.
    let ratePolicy: UnsafeRawBufferPointer
    let rateState: UnsafeRawBufferPointer
    let allowedOrigin: UnsafeRawBufferPointer?
    let isReplay: Bool
    let dependsOnEncoding: Bool
    let dependsOnOrigin: Bool
    /// Whether the status is 503 instead of 200.
    let isOverload: Bool

    /// Writes all fields but `Date`, in the order of the general path.
    @inline(__always)
    func writeFields(to writer: inout some FieldWriter & ~Copyable) {
        if isOverload {
            writer.write("Content-Type", constant: "application/problem+json")
            writer.write("Retry-After", constant: "1")
        } else {
            writer.write("Content-Type", constant: "application/json")
        }
        if isReplay { writer.write("Idempotency-Replayed", constant: "true") }
        if !ratePolicy.isEmpty {
            writer.write("RateLimit-Policy", ratePolicy)
            writer.write("RateLimit", rateState)
        }
        if dependsOnEncoding { writer.write("Vary", constant: "Accept-Encoding") }
        if let allowedOrigin {
            writer.write("Access-Control-Allow-Origin", allowedOrigin)
            writer.write("Access-Control-Expose-Headers", constant: CrossOrigin.exposedHeaders)
        }
        writer.write("Content-Length", length)
        writer.write("X-Request-Id", requestID)
        writer.write("Cache-Control", constant: "no-store")
        writer.write("Vary", constant: Response.privateVariants)
        if dependsOnOrigin { writer.write("Vary", constant: "Origin") }
    }
}

extension FieldWriter where Self: ~Copyable {
    @inline(__always)
    fileprivate mutating func write(_ name: StaticString, constant: StaticString) { write(name, constant.bytes) }
}
