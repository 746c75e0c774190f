import AdminUseCases
import Formats
import HTTPTypes

extension AdminRoute {
    static let databases: [AdminRoute] = [
        AdminRoute(.post, "databases/accept-loss") { exchange in
            try exchange.read { _ in }
            let losses = try await exchange.administration.acceptDatabaseLosses(exchange.call)
            return AdminAnswer(["accepted": .strings(losses)])
        }
    ]
}
