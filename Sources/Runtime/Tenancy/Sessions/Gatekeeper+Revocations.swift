package import Admission
package import ControlPlane
internal import Leaderboards
internal import Logging
package import ShardModel
internal import Synchronization

/// The task that keeps `RevocationList`s current, and its way to the player directories.
struct RevocationFeed: Sendable {
    let requests: AsyncStream<(ProjectID, RevocationList)>.Continuation
    let ask: Gatekeeper.RevocationSource
}

// Blocks, former links and the sources of guests (docs/internals/players.md).
extension Gatekeeper {
    package typealias RevocationSource = @Sendable (_ project: String, _ known: UInt64?) async throws -> Revocations

    /// Leaves a stream time for its own check within 2 s.
    private static let pollInterval = Duration.milliseconds(500)
    private static let idlePollCountMax = 60
    /// How long a project's first requests wait for a player directory that doesn't respond.
    private static let loadingPatience = Duration.seconds(1)

    /// Follows the lists of the projects whose players send requests, until it is cancelled.
    package func followRevocations(from ask: @escaping RevocationSource) async {
        let (wanted, requests) = AsyncStream<(ProjectID, RevocationList)>.makeStream()
        revocationFeed.withLock { $0 = RevocationFeed(requests: requests, ask: ask) }
        await withDiscardingTaskGroup { group in
            for await (project, list) in wanted {
                group.addTask {
                    await self.follow(list, of: project)
                    if !Task.isCancelled { list.close() }
                }
            }
        }
    }

    private func follow(_ list: RevocationList, of project: ProjectID) async {
        await withDiscardingTaskGroup { group in
            group.addTask {
                if (try? await self.clock.sleep(Self.loadingPatience)) != nil { list.open() }
            }
            var idleCount = 0
            while idleCount < Self.idlePollCountMax {
                await refreshRevocations(of: project)
                list.open()
                guard (try? await clock.sleep(Self.pollInterval)) != nil else { return }
                idleCount = list.takeUse() ? 0 : idleCount + 1
            }
        }
    }

    /// Returns false after an error. The copy then stays as it is, until the next poll.
    @discardableResult
    package func refreshRevocations(of project: ProjectID) async -> Bool {
        guard let feed = revocationFeed.withLock({ $0 }) else { return true }
        do {
            try await directory.project(project)?.state.revocations.refresh { try await feed.ask(project.text, $0) }
            return true
        } catch {
            directory.logger.debug("can't read the blocks of project \(project): \(error)")
            return false
        }
    }

    package func note(_ block: PlayerMark, holds: Bool, in project: ProjectID) {
        directory.project(project)?.state.revocations.note(block, holds: holds)
    }

    /// Nil if the player may go on. Nothing is charged or billed before this.
    @inline(never)
    func screen(_ player: Caller, of project: ProjectAccess, _ request: AccessRequest, _ now: Timestamp) -> Verdict? {
        let list = project.state.revocations
        switch list.use() {
        case .empty: return nil
        case .listed:
            guard let denial = list.denial(of: player, at: now) else { return nil }
            project.state.traffic.count(request.cost, refused: request.cost)
            return .denied(denial)
        case .unfollowed, .loading:
            if revocationFeed.withLock({ $0 == nil }) { return nil }
            return .deferred { [self] in
                await load(list, of: player.project)
                return await admit(request)
            }
        }
    }

    private func load(_ list: RevocationList, of project: ProjectID) async {
        guard let feed = revocationFeed.withLock({ $0 }) else { return }
        await list.load { if case .enqueued = feed.requests.yield((project, list)) { true } else { false } }
    }

    /// Why a player who was admitted earlier may not go on.
    package func revocation(of caller: Caller) async -> Denial? {
        guard caller.userName != nil else { return nil }
        await load(caller.state.revocations, of: caller.project)
        return knownRevocation(of: caller)
    }

    func knownRevocation(of caller: Caller) -> Denial? {
        let list = caller.state.revocations
        return caller.userName != nil && list.use() == .listed ? list.denial(of: caller, at: clock.now()) : nil
    }

    /// Whether a login that has stood for this guest was unlinked since.
    func wasUnlinked(_ login: Caller, from guest: [UInt8]) -> Bool {
        guard let id = login.userName, id != guest else { return false }
        return login.state.revocations.read {
            !$0.unlinks.isEmpty && $0.unlinks.contains(PlayerMark.hash(ofLink: id, to: guest))
        }
    }

    /// Refuses a blocked player's renewal before it is charged to the publishable key.
    package func denial(ofDeviceSecret text: String, _ request: AccessRequest) async -> Denial? {
        guard case .success(let key) = presentCaller(of: request) else { return nil }
        let (project, list) = (key.project, key.state.revocations)
        await load(list, of: project)
        guard list.use() == .listed, let found = open(deviceSecret: text, of: project, keys: [deviceKey(of: project)])
        else { return nil }
        return list.read { $0.block(of: Array(found.secret.user.utf8), at: clock.now()) }
            .map { .playerBlocked(until: $0.until) }
    }
}

extension RevocationList {
    @inline(__always)
    fileprivate func denial(of player: Caller, at now: Timestamp) -> Denial? {
        guard let user = player.userName else { return nil }
        return read { copy in
            if let block = copy.block(of: user, at: now) { return .playerBlocked(until: block.until) }
            guard let link = player.sessionLink, copy.unlinks.contains(link) else { return nil }
            return .invalidCredential
        }
    }
}

extension Gatekeeper {
    private static let sourceCountMax: Int64 = 50_000
    /// Sixteen times the size of a source, so that guests can't fill a plan by signing in.
    private static let planBytesPerSource: Int64 = 2560
    /// Hiding one guest takes a record in every shard.
    private static let moderationRate = Rate(requests: 20, seconds: 1, burst: 4000)

    /// Equal for the addresses of one site. It differs between projects, and is keyed with the pepper.
    package func source(of address: IPAddress, in project: ProjectID) -> UInt64 {
        PlayerMark.hash(of: lastingSecret(for: "source \(address.site) in \(project.text)"))
    }

    package func sourceCountMax(of project: ProjectID) -> Int {
        Int(min(Self.sourceCountMax, (directory.quota(of: project)?.storedBytes ?? .max) / Self.planBytesPerSource))
    }

    /// Charges an action on all guests of a source.
    package func charge(guestCount: Int, in project: ProjectID) async throws(Denial) {
        guard let limit = Self.moderationRate.limit else { return }
        var claims = SubjectClaims()
        claims.add(.project, RateClaim(hasher.identity(.project, "\(project.text) sources"), limit, cost: guestCount))
        _ = try await acquire(claims).get()
    }
}
