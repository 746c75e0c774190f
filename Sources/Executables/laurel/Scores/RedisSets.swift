import Formats
import Importers

/// The sorted sets of a running Redis or Valkey, as rows to import.
final class RedisSets: ScoreSource {
    let kind = "sorted sets of Redis"
    let names = ["leaderboard", "user", "score"]
    let hasTexts = false
    private let pattern: String
    private let database: RedisDatabase

    init(_ address: String, password: String?, matching pattern: String) throws {
        self.pattern = pattern
        database = try Failure.fromRedis { try RedisDatabase(RedisEndpoint(address, password: password)) }
    }

    func forEachRow(_ body: (Int, [Formats.Cell]) throws -> Void) throws {
        var number = 0
        try Failure.fromRedis {
            try database.forEachScore(matching: pattern) { key, member, score in
                number += 1
                try body(number, [.text(key), .text(member), .number(score)])
            }
        }
    }
}

extension Failure {
    /// Runs `body`, and turns a problem with Redis into a failure of the command.
    static func fromRedis<Result>(_ body: () throws -> Result) throws -> Result {
        do { return try body() } catch let problem as RedisProblem {
            throw Failure(.refused, Output.printable(problem.description))
        }
    }
}
