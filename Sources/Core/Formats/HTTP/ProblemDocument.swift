package import HTTPTypes
package import Leaderboards

/// The word by which programs recognise an error, with what is the same for every occurrence. Each API has its own
/// list.
package protocol ErrorCode: RawRepresentable<String>, Hashable, Sendable {
    /// The status of the answer.
    var status: Int { get }
    var title: String { get }
}

/// An error as a client sees it: a problem document (RFC 9457) with a stable `code`.
package struct ProblemDocument<Code: ErrorCode>: Error, Hashable {
    package var code: Code
    /// The details of this occurrence. Never a secret.
    package var detail: String
    /// The fields, parameters or headers that are wrong.
    package var fields: [DefinitionProblem] = []
    /// After how many seconds the request is worth another try.
    package var retryAfter: Int?
    /// Headers that the answer needs because of the error, such as `Allow`.
    package var headers: HTTPFields = [:]
    /// Numbers at the end of the document, such as `resume_from_line`.
    package var counts: [Count] = []

    package struct Count: Hashable, Sendable {
        package var name: String
        package var value: Int

        package init(_ name: String, _ value: Int) {
            self.name = name
            self.value = value
        }
    }

    package init(_ code: Code, _ detail: String, retryAfter: Int? = nil) {
        self.code = code
        self.detail = detail
        self.retryAfter = retryAfter
    }

    /// - Parameter field: the path of a field, or the name of a parameter or header; empty if it is none of them
    package init(_ code: Code, at field: String, _ message: String) {
        self.code = code
        detail = field.isEmpty ? message : "\(field): \(message)"
        if !field.isEmpty { fields = [DefinitionProblem(field: field, code: code.rawValue, message: message)] }
    }
}

extension ProblemDocument: CustomStringConvertible {
    package var description: String { "\(code.rawValue): \(detail)" }
}

extension JSONWriter {
    /// The whole document.
    ///
    /// - Parameter documentation: the address of the page that has a section for each code
    package mutating func problem<Code>(_ problem: ProblemDocument<Code>, requestID: String, documentation: String) {
        let url = "\(documentation)#\(problem.code.rawValue)"
        object {
            $0.member("type", url)
            $0.commonMembers(problem)
            $0.member("request_id", requestID)
            $0.member("doc_url", url)
            $0.fieldMembers(problem)
            for count in problem.counts {
                $0.name(escaping: count.name)
                $0.integer(Int64(count.value))
            }
        }
    }

    /// The form for one element of a list. The members that all elements would share are left out.
    package mutating func problemElement<Code>(_ problem: ProblemDocument<Code>) {
        object {
            $0.commonMembers(problem)
            $0.fieldMembers(problem)
        }
    }

    private mutating func commonMembers<Code>(_ problem: ProblemDocument<Code>) {
        member("code", problem.code.rawValue)
        member("title", problem.code.title)
        member("status", problem.code.status)
        member("detail", problem.detail)
    }

    private mutating func fieldMembers<Code>(_ problem: ProblemDocument<Code>) {
        name("errors")
        array(problem.fields) { writer, field in
            writer.object {
                $0.member("field", field.field)
                $0.member("code", field.code)
                $0.member("message", field.message)
            }
        }
    }
}
