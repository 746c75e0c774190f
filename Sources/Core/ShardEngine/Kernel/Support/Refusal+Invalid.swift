import Leaderboards
import ShardModel

extension Refusal {
    static func invalid(_ field: String, _ code: String, _ message: String) -> Refusal {
        .invalidDefinition([DefinitionProblem(field: field, code: code, message: message)])
    }
}
