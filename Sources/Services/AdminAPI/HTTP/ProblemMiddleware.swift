import Formats
import HTTPTypes
import Hummingbird
import Leaderboards
import Logging
import NIOCore
import UseCases

/// Gives each request an id, and turns every error into a problem document, here and nowhere else.
struct ProblemMiddleware: RouterMiddleware {
    typealias Context = AdminContext

    /// The address of the page with a section for each error.
    let documentation: String
    let logger: Logger
    private let requestIDs: RequestIDs

    init(documentation: String, logger: Logger) {
        self.documentation = documentation
        self.logger = logger
        var generator = SystemRandomNumberGenerator()
        requestIDs = RequestIDs(using: &generator)
    }

    @concurrent func handle(
        _ request: Request, context: AdminContext, next: @concurrent (Request, AdminContext) async throws -> Response
    ) async throws -> Response {
        var context = context
        context.requestID = requestIDs.id(for: request.headers)
        var response: Response
        do {
            response = try await next(request, context)
        } catch let problem as AdminProblem {
            response = answer(problem, context.requestID)
        } catch let error as HTTPError where error.status == .notFound {
            response = answer(
                AdminProblem(
                    .notFound, "Paths of the admin API begin with /admin/v1; see docs/reference/admin-api.md."),
                context.requestID)
        } catch {
            // The text of the error may quote the request, so only its type is logged.
            logger.error(
                "A request of the admin API failed.",
                metadata: ["error": "\(type(of: error))", "request_id": "\(context.requestID)"])
            response = answer(AdminProblem(.storeFailed, "The server's log has the details."), context.requestID)
        }
        response.headers[.requestID] = context.requestID
        // No cache may keep an answer: some contain keys. Only files of pages say that it may.
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
        return response
    }

    private func answer(_ problem: AdminProblem, _ requestID: String) -> Response {
        var writer = JSONWriter()
        writer.problem(problem, requestID: requestID, documentation: documentation)
        var headers: HTTPFields = [.contentType: "application/problem+json"]
        if let seconds = problem.retryAfter { headers[.retryAfter] = String(seconds) }
        headers.append(contentsOf: problem.headers)
        if problem.code.status == 401 { headers[.wwwAuthenticate] = "Bearer" }
        return Response(
            status: HTTPResponse.Status(code: problem.code.status), headers: headers,
            body: ResponseBody(byteBuffer: writer.buffer))
    }
}
