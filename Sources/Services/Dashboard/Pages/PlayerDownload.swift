import HummingbirdCore
import NIOCore
import UseCases

/// Downloads everything that the project stores about a player.
enum PlayerDownload: Resource {
    static func respond(_ context: RequestContext) async throws -> Response {
        let export = try await context.actions.export(
            context.player(context.query).name, withEventsFrom: context.history, by: context.principal)
        let body = ResponseBody { output in
            var export = export
            while let part = try await export.nextPart() { try await output.write(ByteBuffer(string: part)) }
            try await output.finish(nil)
        }
        return .download(body, type: "application/json", as: "player.json")
    }
}
