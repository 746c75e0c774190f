import AdminUseCases
import ControlPlane
import CurlClients
import Jobs
import Leaderboards
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import ServiceLifecycle
import StripePayments
import Telemetry
import UseCases

extension OpenNode {
    var paymentHooks: PaymentHooks {
        var hooks = PaymentHooks()
        let settings = context.settings
        if let key = settings.stripeSecretKey, let secret = settings.stripeWebhookSecret {
            hooks.provider = Stripe(
                origin: settings.stripeURL, secretKey: key, webhookSecret: secret,
                http: StandingClient(base: CurlHTTPClient(.init(trust: trust)), standing: node.standing))
        }
        hooks.dashboardURL = dashboardURL
        hooks.mail = { [warnings] in try await warnings?.send(id: $0, to: $1, subject: $2, text: $3) }
        return hooks
    }

    private struct SubscriptionRounds {
        var minute: Int64?
        var hasRelinked = false
        /// When each was last read from Stripe. The coordinator may have linked a customer since.
        var refreshes: [TenantID: (day: Int, customer: String?)] = [:]
        var failures: [TenantID: String] = [:]
        var offerProblems: [String] = []
        var unsafePortal: String?
        var offerHour: Int64?

        /// Hourly, and in every round while there is a problem.
        mutating func checkOffers(with administration: Administration, at provider: (any PaymentProvider)?) async {
            let hour = minute.map { $0 / 60 }
            guard offerHour != hour || !offerProblems.isEmpty || unsafePortal != nil else { return }
            offerHour = hour
            unsafePortal = try? await provider?.unsafePublicPortal()
            do { offerProblems = try await administration.offerProblems() } catch {
                offerProblems = error is PaymentError ? ["\(error)"] : []
            }
        }
    }

    /// Maintains the subscriptions of this node's tenants as each minute begins, and reads each from Stripe once a day.
    func subscriptionJob() throws -> any Service {
        var hooks = Administration.Hooks()
        hooks.payments = paymentHooks
        hooks.logger = context.logger
        let administration = Administration(
            store: control.store, billing: control.store, pepper: try context.directory.pepper(context.settings),
            hooks: hooks, clock: { SystemClock().now() }, random: DataDirectory.randomBytes)
        let bulkhead = Bulkhead("subscription maintenance", logger: context.logger)
        let (start, share, isCopy) = (administration.clock(), deliveryShare, context.settings.isCopy)
        let (health, provider) = (PaymentFaults(), hooks.payments.provider)
        context.checks.add { [own = self.share] in await own().isEmpty ? [] : health.faults }
        let job = PeriodicJob(
            "subscription maintenance", every: .seconds(1), state: SubscriptionRounds(), logger: context.logger,
            when: { await !share().isEmpty }
        ) { rounds in
            let now = administration.clock()
            guard rounds.minute != now.milliseconds / 60_000 || JobRound.current?.isHurried == true else { return }
            rounds.minute = now.milliseconds / 60_000
            if !rounds.hasRelinked, await share().isCoordinator {
                await bulkhead.run(for: "Stripe's customers") {
                    try await administration.relinkCustomers(createdBefore: start)
                    rounds.hasRelinked = true
                }
            }
            var failures: [TenantID: String] = [:]
            for subscription in try await administration.subscriptionsToMaintain() where !Task.isCancelled {
                if isCopy, subscription.customer != nil { continue }
                let tenant = subscription.tenant
                // A round can take minutes, in which the shard may move.
                guard await share().includes(tenant: tenant.text) else { continue }
                let isFresh = rounds.refreshes[tenant].map { $0 == (now.day, subscription.customer) } ?? false
                // The bulkhead may skip a tenant that failed.
                failures[tenant] = rounds.failures[tenant]
                await bulkhead.run(for: "tenant \(tenant)") {
                    do {
                        try await administration.maintain(subscription, refreshes: !isFresh)
                    } catch let error as PaymentError {
                        failures[tenant] = error.description
                        throw error
                    }
                    failures[tenant] = nil
                    rounds.refreshes[tenant] = (now.day, subscription.customer)
                }
            }
            rounds.failures = failures
            if await share().isCoordinator {
                await rounds.checkOffers(with: administration, at: provider)
            } else {
                (rounds.offerProblems, rounds.unsafePortal) = ([], nil)
            }
            health.update(offers: rounds.offerProblems, unsafePortal: rounds.unsafePortal, tenants: failures)
        }
        return awaited(job, in: .limiting)
    }
}
