import Formats

/// An error as a client of the gateway sees it.
typealias Problem = ProblemDocument<ProblemCode>

extension Problem {
    init(invalid parameter: Parameter, _ message: String) {
        self.init(.invalidParameter, at: parameter.rawValue, message)
    }

    init(_ error: JSONError) { self.init(ProblemCode(error.code), at: error.field, error.message) }
}

extension ProblemCode {
    /// Every code of the JSON reader is also one of the API.
    init(_ code: JSONError.Code) { self = ProblemCode(rawValue: code.rawValue) ?? .invalidJSON }
}
