/// One record of the control plane.
package enum ControlRecord: Hashable, Sendable {
    case tenant(Tenant)
    case project(Project)
    case member(Member)
    case key(KeyRecord)
    case plan(Plan)
    case token(TokenRecord)
    case order(ClusterOrder)

    package enum Kind: String, Hashable, Sendable, CaseIterable {
        // Owners first.
        case plan, tenant, project, member, key, token, order
    }
}

extension ControlRecord {
    /// Kind and id of a record.
    package struct Identity: Hashable, Sendable, CustomStringConvertible {
        package var kind: Kind
        package var id: String

        package init(_ kind: Kind, _ id: String) {
            self.kind = kind
            self.id = id
        }

        package var description: String { "\(kind.rawValue) \(id)" }
    }

    package var identity: Identity { Identity(content.kind, content.value.idText) }

    private var content: (kind: Kind, value: any Versioned) {
        switch self {
        case .tenant(let tenant): (.tenant, tenant)
        case .project(let project): (.project, project)
        case .member(let member): (.member, member)
        case .key(let key): (.key, key)
        case .plan(let plan): (.plan, plan)
        case .token(let token): (.token, token)
        case .order(let order): (.order, order)
        }
    }

    /// The record that must exist before this one: its owner, or a tenant's plan.
    package var owner: Identity? {
        switch self {
        case .tenant(let tenant): Identity(.plan, tenant.plan.text)
        case .project(let project): Identity(.tenant, project.tenant.text)
        case .member(let member): Identity(.tenant, member.tenant.text)
        case .key(let key): Identity(.project, key.project.text)
        case .plan, .order: nil
        case .token(let token): Identity(.member, token.member.text)
        }
    }

    package var version: Int64 {
        get { content.value.version }
        set {
            var value = content.value
            value.version = newValue
            self = value.controlRecord
        }
    }
}

/// A record with a version, against lost updates: only a caller who has seen its last version may replace it.
package protocol Versioned: Equatable, Sendable {
    associatedtype ID: CustomStringConvertible
    var id: ID { get }
    var version: Int64 { get set }
    var controlRecord: ControlRecord { get }
}

extension Versioned { package var idText: String { id.description } }

extension Tenant: Versioned { package var controlRecord: ControlRecord { .tenant(self) } }
extension Project: Versioned { package var controlRecord: ControlRecord { .project(self) } }
extension Member: Versioned { package var controlRecord: ControlRecord { .member(self) } }
extension KeyRecord: Versioned { package var controlRecord: ControlRecord { .key(self) } }
extension Plan: Versioned { package var controlRecord: ControlRecord { .plan(self) } }
extension TokenRecord: Versioned { package var controlRecord: ControlRecord { .token(self) } }
extension ClusterOrder: Versioned { package var controlRecord: ControlRecord { .order(self) } }
