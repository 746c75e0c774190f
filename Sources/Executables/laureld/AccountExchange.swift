import AsyncIO
import ControlPlane
import NodeCalls
import ShardModel
import Tenancy

/// Tells the other nodes of an erased account, which their caches would otherwise admit for a moment longer.
struct AccountExchange: PeerHandler {
    let gatekeeper: Gatekeeper

    private static let operation: PeerOperation = "account-news"

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation, let news = try? AccountNews.decode(request) else { return nil }
        gatekeeper.note(news)
        return PeerAnswer<Bool>(.success(true)).encoded
    }

    /// Returns whether all of them have confirmed it.
    static func tell(_ news: AccountNews, to nodes: [UInt64], through links: any PeerLinks) async -> Bool {
        let results = await nodes.concurrentResults { node throws(ServiceError) -> Bool in
            try decodeAnswer(try await links.call(operation, news.encoded, to: node, within: .seconds(1)))
        }
        return results.allSatisfy { (try? $0.get()) == true }
    }
}
