import ControlPlane
import NodeCalls
import ShardModel
import Tenancy

extension GatewayResponder {
    /// Throws if the player was blocked or erased while their body arrived, which can outlast the shards' fences.
    func confirmAccount(of inquiry: Inquiry) async throws(Problem) {
        let caller = inquiry.caller
        if let denial = await gatekeeper.revocation(of: caller) { throw Problem(denial) }
        guard inquiry.access.scope == .write, let generation = caller.accountGeneration, let user = caller.userName
        else { return }
        if caller.sessionGeneration != nil {
            _ = try await resolve(caller, inquiry.access)
            return
        }
        let account: AccountState
        do { account = try await service.forPlay.answer(AccountQuestion(user, in: inquiry.project)).value } catch {
            throw Problem(error)
        }
        // The login's own token is still valid, so it may try again.
        if account.generation > generation { throw Problem(Refusal.objection(.busy)) }
    }
}
