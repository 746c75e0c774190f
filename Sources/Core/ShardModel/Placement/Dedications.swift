/// The tenants that have shards of their own (docs/internals/moves.md).
///
/// A cluster's shards form *sections* of equal size. Section 0 is shared, and each dedication adds one. A key's project
/// selects the section, and its hash modulo that size (its *residue*) selects the shard. New shards always get the next
/// free numbers, so the size at the time of each dedication determines all numbers.
///
///   varint  revision, varint dedications, then for each: run tenant, run pool, varint modulus, varint projects, each a run
///
/// Invariants: a project never leaves its dedication, and each modulus is a multiple of the previous one.
package struct Dedications: Hashable, FieldCoded {
    package struct Dedication: Hashable, FieldCoded {
        package let tenant: String
        /// The nodes that serve it. Empty for the shared ones.
        package var pool: String
        /// The size of a section when this one was added.
        package let modulus: Int
        package var projects: Set<String>

        package init(tenant: String, pool: String, modulus: Int, projects: Set<String>) {
            (self.tenant, self.pool, self.modulus, self.projects) = (tenant, pool, modulus, projects)
        }

        private var sortedProjects: [String] { projects.sorted() }

        package static let layout = Layout(
            { Self(tenant: $0, pool: $1, modulus: $2, projects: Set($3 as [String])) }, .text(\.tenant), .text(\.pool),
            .count(\.modulus, atMost: ShardLayout.shardCountMax), .texts(\.sortedProjects))
    }

    package let revision: Int
    /// Those of sections 1, 2 and so on.
    package let all: [Dedication]

    package static var none: Dedications { Dedications([], revision: 0) }
    package static let revisionMax = 0xFFFF
    /// Lets the table fit into a record.
    package static let projectCountMax = 2000

    private init(_ all: [Dedication], revision: Int) { (self.all, self.revision) = (all, revision) }

    /// The next revision. Nil if it exceeds a limit.
    package func revised(to all: [Dedication]) -> Dedications? {
        let fits = revision < Self.revisionMax && all.reduce(0) { $0 + $1.projects.count } <= Self.projectCountMax
        return fits ? Dedications(all, revision: revision + 1) : nil
    }

    package var sectionCount: Int { all.count + 1 }

    package func section(of project: String) -> Int {
        all.firstIndex { $0.projects.contains(project) }.map { $0 + 1 } ?? 0
    }

    /// Those that the cluster had when it had `shardCount` shards.
    package func within(_ shardCount: Int) -> Dedications {
        let kept = all.enumerated().filter { ($0.offset + 2) * $0.element.modulus <= shardCount }
        return kept.isEmpty ? .none : Dedications(kept.map(\.element), revision: revision)
    }

    package func shard(in section: Int, residue: Int) -> Int {
        var (rest, shard) = (residue, 0)
        for index in all.indices.reversed() {
            let modulus = all[index].modulus
            shard += rest / modulus * (index + 2) * modulus
            rest %= modulus
            if section == index + 1 { return shard + section * modulus + rest }
        }
        return shard + rest
    }

    /// The inverse of `shard(in:residue:)`.
    package func position(of shard: Int) -> (section: Int, residue: Int) {
        var (rest, residue) = (shard, 0)
        for index in all.indices.reversed() {
            let (modulus, section) = (all[index].modulus, index + 1)
            residue += rest / ((section + 1) * modulus) * modulus
            rest %= (section + 1) * modulus
            if rest >= section * modulus { return (section, residue + rest % modulus) }
        }
        return (0, residue + rest)
    }

    package static let layout = Layout(
        { Self($1, revision: $0) }, .count(\.revision, atMost: revisionMax), .value(\.all)
    )
    .checking("number of dedications") { $0.all.count <= $0.revision }
    .checking("modulus of a dedication") {
        let moduli = $0.all.map(\.modulus)
        return zip(moduli, [1] + moduli).allSatisfy { $0 > 0 && $0.isMultiple(of: $1) }
    }
}
