import Formats

/// An error as a client of the gateway sees it.
typealias Problem = ProblemDocument<ProblemCode>

extension Problem {
    init(_ error: JSONError) { self.init(ProblemCode(error.code), at: error.field, error.message) }
}

extension ProblemCode {
    init(_ code: JSONError.Code) {
        self =
            switch code {
            case .invalidJSON: .invalidJSON
            case .invalidUTF8: .invalidUTF8
            case .tooDeep: .jsonTooDeep
            case .unknownField: .unknownField
            case .missingField: .missingField
            case .duplicateField: .duplicateField
            case .wrongType: .wrongType
            case .numberOutOfRange: .numberOutOfRange
            case .invalidName: .invalidName
            case .invalidTime: .invalidTime
            case .invalidValue: .invalidValue
            case .tooLong: .tooLong
            case .tooMany: .tooMany
            case .lineTooLong: .lineTooLong
            }
    }
}
