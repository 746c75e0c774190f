/// A failure of an object store. Messages are for the operator and contain no secrets.
package enum ObjectStoreError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The store is unreachable, overloaded or full. Retry later.
    case unavailable(String)
    /// The location, the credentials or the encryption key is wrong. A retry doesn't help.
    case refused(String)
    /// An encrypted object was changed or truncated.
    case damaged(String)
    case missing(key: String)

    package var description: String {
        switch self {
        case .unavailable(let reason), .refused(let reason), .damaged(let reason): reason
        case .missing(let key): "the object \(key) is missing"
        }
    }
}
