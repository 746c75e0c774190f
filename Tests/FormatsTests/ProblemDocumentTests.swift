import Formats
import Testing

@Suite struct ProblemDocumentTests {
    private enum Code: String, ErrorCode {
        case wrongName = "wrong_name"

        var status: Int { 422 }
        var title: String { "The name is wrong" }
    }

    @Test("A problem document has its members in a fixed order")
    func document() {
        var problem = ProblemDocument(Code.wrongName, at: "a.b", "Use letters.")
        problem.counts = [ProblemDocument.Count("line", 7)]
        var writer = JSONWriter()
        writer.problem(problem, requestID: "r-1", documentation: "/docs/errors")
        #expect(
            writer.text
                == #"{"type":"/docs/errors#wrong_name","code":"wrong_name","title":"The name is wrong","status":422,"#
                + #""detail":"a.b: Use letters.","request_id":"r-1","doc_url":"/docs/errors#wrong_name","#
                + #""errors":[{"field":"a.b","code":"wrong_name","message":"Use letters."}],"line":7}"#)
    }

    @Test("In a list the members that all elements would share are left out")
    func element() {
        var writer = JSONWriter()
        writer.problemElement(ProblemDocument(Code.wrongName, "Use letters."))
        #expect(
            writer.text
                == #"{"code":"wrong_name","title":"The name is wrong","status":422,"detail":"Use letters.","errors":[]}"#
        )
    }
}
