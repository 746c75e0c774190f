package import Charges
package import ControlPlane
package import Feeds
package import Leaderboards
import PageParts

/// What the dashboard asks about projects, keys and plans, in the name of somebody who is signed in.
///
/// It does what that person's role allows, and writes their changes into the audit log.
package protocol Desk: Sendable {
    var visitor: Visitor { get }

    /// Nil if it doesn't exist, is deleted, or is another tenant's.
    func project(_ id: ProjectID) async throws -> Project?
    /// In the order of their ids. Without a tenant, all that the visitor may see.
    func projects(of tenant: TenantID?, after id: ProjectID?, limit: Int) async throws -> Listing<Project>
    /// In the order of their ids. Only for an operator.
    func tenants(after id: TenantID?, limit: Int) async throws -> Listing<Tenant>
    func rename(_ project: ProjectID, to name: String) async throws
    /// The valid keys of a project, with the time of their last use.
    func keys(of project: ProjectID) async throws -> [(record: KeyRecord, lastUse: Timestamp?)]
    /// Returns the key itself, which nobody can see again.
    func makeKey(named name: String, _ scopes: Scopes, in project: ProjectID) async throws -> String
    /// Returns the new key. The old one is valid for another day.
    func replaceKey(_ id: KeyID) async throws -> String
    func revokeKey(_ id: KeyID) async throws
    /// How many scores came on each of these days.
    func scores(of project: ProjectID, days: ClosedRange<Int>) async throws -> [Int]
    func plan(of project: ProjectID) async throws -> (plan: Plan, use: [String: Int64])
    func quota(of project: Project) async throws -> Quota
    func account(of tenant: TenantID, in month: Month) async throws -> Account
    /// The latest first.
    func statements(of tenant: TenantID) async throws -> [Statement]
    func setBudgets(_ budgets: [MonthlyBudget], of tenant: TenantID) async throws
    func setStopsAtLimits(_ stops: Bool, of project: ProjectID) async throws
    /// Who changed what, the latest first.
    func changes(before revision: Int64?, limit: Int) async throws -> Listing<AuditEntry>
    /// Also of a key that has ended.
    func name(of key: KeyID) async throws -> String
    /// With the address of its member: `laptop of mira@example.com`.
    func name(of token: TokenID) async throws -> String
    /// What only an operator sees.
    func service() async throws -> ServiceReport
    /// Moves the shards of a node to others, so that it can be switched off, or lets it have shards again.
    func setDrained(_ isDrained: Bool, node: UInt64) async throws

    /// Replaces the leaderboards of a project that everybody may see.
    func setPublicBoards(_ boards: [PublicBoard], of project: Project) async throws

    /// In the order of their ids, without those who were removed.
    func members(of tenant: TenantID, after id: MemberID?, limit: Int) async throws -> Listing<Member>
    /// Also one who was removed.
    func member(_ id: MemberID) async throws -> Member
    /// - Parameter email: in lower case
    func addMember(_ email: String, as role: Member.Role, to tenant: TenantID) async throws -> Member
    func setRole(of id: MemberID, to role: Member.Role) async throws
    /// Ends their tokens too.
    func removeMember(_ id: MemberID) async throws
    /// Returns the token itself, which nobody can see again.
    func makeToken(named name: String, for id: MemberID) async throws -> String

    /// Where a project's events are sent. Nil if none are kept.
    func endpoints(of project: ProjectID) async throws -> [EndpointGlance]?
    /// Returns the secret of the new endpoint, which nobody can see again.
    func makeEndpoint(_ url: String, _ types: [String], in project: ProjectID) async throws -> String
    /// Returns the new secret. The old one counts for another day.
    func replaceSecret(of endpoint: EndpointID, in project: ProjectID) async throws -> String
    func carryOut(_ action: EndpointAction, on endpoint: EndpointID, in project: ProjectID) async throws
    /// Every attempt to send an event.
    func attempts(
        of event: String, to endpoint: EndpointID, in project: ProjectID
    ) async throws -> [DeliveryAttempt]

    func may(_ right: VisitorRight, in project: Project) -> Bool
    /// Writes a change into the audit log.
    func note(_ action: String, _ target: String, in project: Project) async throws
}

/// What a visitor may do with a project, besides looking.
package enum VisitorRight: Hashable, Sendable {
    /// Change leaderboards, hide players, decide on scores.
    case change
    case manageKeys
    /// Add, change and remove members other than owners, and make their tokens.
    case manageMembers
    case manageOwners
    case setBudgets
    case rename
}

/// An endpoint, and what came of its events.
package struct EndpointGlance: Sendable {
    package var endpoint: WebhookEndpoint
    package var standing: EndpointStanding
    /// Of the last seven days.
    package var counts: [Delivery.State: Int]
    /// The latest first.
    package var latest: [Delivery]

    /// How many deliveries `latest` has at most.
    package static let latestCountMax = 50

    package init(
        endpoint: WebhookEndpoint, standing: EndpointStanding, counts: [Delivery.State: Int], latest: [Delivery]
    ) {
        self.endpoint = endpoint
        self.standing = standing
        self.counts = counts
        self.latest = latest
    }
}

package enum EndpointAction: Hashable, Sendable {
    case pause
    /// Sends what has waited.
    case resume
    /// Begins with what happens from now on.
    case skip
    /// Sends what the end of a season would say now.
    case test
    /// Sends an event once more.
    case retry(event: String)
    /// Sends all that were given up.
    case retryFailed
    case delete
}

package struct Visitor: Hashable, Sendable {
    /// As the audit log and decisions store it.
    package var name: String
    /// Nil for the operator.
    package var email: String?
    package var isOperator: Bool

    package init(name: String, email: String? = nil, isOperator: Bool) {
        self.name = name
        self.email = email
        self.isOperator = isOperator
    }
}

package struct ServiceReport: Sendable {
    /// What an operator should look at, in sentences.
    package var problems: [String] = []
    /// Empty on a standalone node.
    package var nodes: [Node] = []
    /// Who follows a log, and how many records are still ahead of them.
    package var readers: [(log: String, reader: String, waiting: String)] = []
    /// Names and values.
    package var figures: [(name: String, value: String)] = []

    package init() {}

    package mutating func addFigure(_ name: String, bytes: Int) { figures.append((name, Words.size(bytes))) }

    package mutating func addFigure(_ name: String, records: Int) {
        figures.append((name, Words.count(records, "record")))
    }

    /// - Parameter waiting: records; nil if unknown
    package mutating func addReader(_ name: String, of log: String, waiting: Int?) {
        readers.append((log, name, waiting.map { Words.count($0, "record") } ?? "unknown"))
    }

    package struct Node: Sendable {
        package var number: UInt64
        package var name: String
        /// Its zone and version.
        package var place: String
        /// Such as `alive`.
        package var state: String
        package var isDrained: Bool
        package var ownedCount: Int
        package var followedCount: Int

        package init(
            number: UInt64, name: String, place: String, state: String, isDrained: Bool, ownedCount: Int,
            followedCount: Int
        ) {
            self.number = number
            self.name = name
            self.place = place
            self.state = state
            self.isDrained = isDrained
            self.ownedCount = ownedCount
            self.followedCount = followedCount
        }
    }
}

/// Finds out who somebody is.
package protocol Reception: Sendable {
    /// Nil if the token is nobody's, or not valid any more.
    func desk(for token: String) async throws -> (any Desk)?
}

/// Why a page can't be shown, or a change wasn't made, in words for the visitor.
package struct DashboardProblem: Error, Hashable, Sendable {
    package var status: Int
    package var words: String

    package init(_ status: Int, _ words: String) {
        self.status = status
        self.words = words
    }

    static let notFound = DashboardProblem(404, "There is nothing here. It may have been deleted.")
}
