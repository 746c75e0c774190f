extension ControlError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .exists(let what): "already exists: \(what)"
        case .notFound(let what): "not found: \(what)"
        case .conflict(let reason), .unavailable(let reason), .failed(let reason): reason
        }
    }
}
