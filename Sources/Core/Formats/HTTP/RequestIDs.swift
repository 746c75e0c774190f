package import HTTPTypes
import Leaderboards
import Synchronization

/// Gives each request an id, by which its answer is found in the logs: the client's own if it sent one in
/// `X-Request-Id`.
package final class RequestIDs: Sendable {
    /// Its lowest 30 bits tell this run of the service from others.
    private let run: UInt64
    private let count = Atomic<UInt64>(0)

    package init(using generator: inout some RandomNumberGenerator) {
        run = generator.next()
    }

    /// Whether a client's id is taken: it has 1 to 64 of the characters A-Z a-z 0-9 _ - . :
    package static func accepts(_ id: UnsafeRawBufferPointer) -> Bool {
        (1...64).contains(id.count) && id.allSatisfy { $0.isIDByte }
    }

    package func id(for headers: HTTPFields) -> String {
        if headers.contains(.requestID), var id = headers[.requestID],
            id.withUTF8({ Self.accepts(UnsafeRawBufferPointer($0)) })
        {
            return id
        }
        return next()
    }

    /// Has 15 characters: a string of that length is stored in place and allocates nothing.
    package func next() -> String {
        let number = count.wrappingAdd(1, ordering: .relaxed).newValue
        return String(unsafeUninitializedCapacity: 15) { buffer in
            for index in 0..<6 { buffer[index] = letter(run >> UInt64(5 * index)) }
            for index in 6..<15 { buffer[index] = letter(number >> UInt64(5 * (14 - index))) }
            return 15
        }
    }
}

/// The character for the lowest five bits.
private func letter(_ bits: UInt64) -> UInt8 {
    ("0123456789abcdefghjkmnpqrstvwxyz" as StaticString).utf8Start[Int(bits & 31)]
}

extension HTTPField.Name {
    package static let requestID = Self("X-Request-Id")!
}
