package import Leaderboards
package import ShardModel

/// The content of a checkpoint, sorted by destination.
package struct MigrationSet: Sendable {
    /// Leaderboards, requests and moves for each destination.
    var shares: [Int: Parcel] = [:]
    var shipments: [Int: [RequestShipment]] = [:]
    var bans: [(project: String, users: [[UInt8]])] = []
    /// The adopted patterns, which every destination gets.
    var patterns: [AdoptionOperation] = []
    var uploads: UploadTable?
    var counters: [(project: String, counters: UsageCounters)] = []
    /// The last record of the checkpoint, and its time.
    let recordNumber: UInt64
    let time: Timestamp
    let division: Division?
    var archiveByteCountMax = 0

    /// - Parameters:
    ///   - heirs: all shards that may get strings, hashes and sets
    ///   - projects: those whose values, bans, patterns and uploads go along; nil for all
    ///   - division: its last step, and where to read the kinds of keys
    ///   - destination: of a leaderboard with all its levels; nil if it stays
    package init(
        _ manifest: ShardManifest, settings: ShardSettings, heirs: [Int] = [], projects: Set<String>? = nil,
        division: (step: Division, loader: LeaderboardLoader)? = nil,
        destination: (LeaderboardKey) -> Int?
    )
        throws(LoadError)
    {
        let shard: Shard
        do { shard = try Shard(id: ShardID(0), manifest, settings: settings) } catch {
            throw .contentDiffers("\(error)")
        }
        (recordNumber, time) = (manifest.number, manifest.time)
        self.division = division?.step
        try shard.identifyLevels { stored throws(LoadError) in try division?.loader.description(of: stored).definition }
        let goes: (String) -> Bool = { projects?.contains($0) ?? true }
        // Levels are adjacent, so that `ArrivedBoards` has their definition once.
        for stored in manifest.leaderboards.sorted(by: { $0.key < $1.key }) {
            if stored.key.isSpreadValueStore {
                for heir in heirs where goes(stored.key.project) {
                    shares[heir, default: Parcel()].leaderboards.append(stored)
                }
                continue
            }
            guard let destination = destination(shard.anchor(of: stored.key, in: division?.step)) else { continue }
            shares[destination, default: Parcel()].leaderboards.append(stored)
        }
        for table in shard.tables {
            shard.movedTable(table.section).pack(into: &self, projects: goes, keys: destination)
        }
    }

    /// What a parent hands to its children.
    package init(
        _ manifest: ShardManifest, settings: ShardSettings, of parent: Int, _ layout: ShardLayout,
        division: (step: Division, loader: LeaderboardLoader)? = nil
    )
        throws(LoadError)
    {
        let (children, after) = (layout.children(of: parent), layout.completed)
        let projects = layout.isSeparating ? layout.dedications.all.last?.projects : nil
        try self.init(manifest, settings: settings, heirs: children, projects: projects, division: division) { key in
            let child = after.shard(of: key)
            return child == parent ? nil : child
        }
    }

    /// A copy with the project-wide bans and adopted patterns of only some projects.
    package func keepingBans(of isKept: (String) -> Bool) -> MigrationSet {
        var copy = self
        copy.bans = bans.filter { isKept($0.project) }
        copy.patterns = patterns.filter { isKept($0.project) }
        return copy
    }

    /// By leaderboard number, each in ascending order.
    var destinations: [UInt32: [Int]] {
        var found: [UInt32: [Int]] = [:]
        for (destination, share) in shares.sorted(by: { $0.key < $1.key }) {
            for stored in share.leaderboards { found[stored.number, default: []].append(destination) }
        }
        return found
    }

    /// Everything of a leaderboard that goes to another region, in order. Its archived request keys go first, and
    /// the rest arrives in one step with the last parcel.
    package static func parcels(for move: HomeMove, in manifest: ShardManifest, settings: ShardSettings)
        throws(LoadError) -> [Parcel]
    {
        let belongings = try MigrationSet(manifest, settings: settings) { $0 == move.key ? 0 : nil }
        var parcel = belongings.shares[0] ?? Parcel()
        parcel.homes = [move.at(.arrived)]
        parcel.adoptions += belongings.patterns.filter { $0.project == move.key.project }
        parcel.bans = belongings.bans.filter { $0.project == move.key.project }
        parcel.movedUploads = belongings.uploads?.following(move.key, at: manifest.time).encoded ?? []
        return RequestShipment.parcels(of: belongings.shipments[0] ?? []) + [parcel]
    }
}

/// The content that one destination has received from a shard's checkpoints, so that it gets only changes from the
/// next.
package struct Consignment: Sendable {
    package let destination: Int
    private var leaderboards: [LeaderboardKey: StoredLeaderboard] = [:]
    private var requests: Set<Parcel.Request> = []
    /// The serials of sealed pages, and by project the checksum of the open one.
    private var requestPages: Set<UInt64> = []
    private var openPages: [String: UInt64] = [:]

    /// A parcel is closed at this many leaderboards, or stored bytes. A single leaderboard may be larger.
    private static let countMax = 128
    private static let byteCountMax = 4 << 20

    package init(to destination: Int) { self.destination = destination }

    /// The content of the last parcel beside leaderboards and requests.
    package struct Extras: OptionSet, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// With the bans and reviews of sorted sets.
        package static let homes = Extras(rawValue: 1)
        /// With the adopted patterns.
        package static let bans = Extras(rawValue: 2)
        package static let uploads = Extras(rawValue: 4)
        package static let all: Extras = [.homes, .bans, .uploads]
    }

    /// The parcels that bring the destination up to date, in their order. Extras are added there and never removed, so they
    /// are sent once.
    package mutating func parcels(from belongings: MigrationSet, with extras: Extras = []) -> [Parcel] {
        let share = belongings.shares[destination] ?? Parcel()
        let current = Dictionary(uniqueKeysWithValues: share.leaderboards.map { ($0.key, $0) })
        var (parcels, open, byteCount) = ([Parcel](), Parcel(), 0)
        open.removals = leaderboards.values.filter { current[$0.key]?.number != $0.number }.map(\.key).sorted()
        // Each change gives a leaderboard another manifest.
        for stored in share.leaderboards where leaderboards[stored.key]?.manifest != stored.manifest {
            if open.leaderboards.count == Self.countMax || byteCount >= Self.byteCountMax {
                parcels.append(open)
                (open, byteCount) = (Parcel(), 0)
            }
            open.leaderboards.append(stored)
            byteCount += stored.byteCount
        }
        open.requests = share.requests.filter { requests.insert($0).inserted }
        if extras.contains(.homes) { (open.homes, open.adoptions) = (share.homes, share.adoptions) }
        if extras.contains(.bans) {
            open.bans = belongings.bans
            open.adoptions += belongings.patterns
        }
        if extras.contains(.uploads) { open.uploads = belongings.uploads?.encoded ?? [] }
        leaderboards = current
        return parcels + [open] + RequestShipment.parcels(of: unsent(belongings.shipments[destination] ?? []))
    }

    private mutating func unsent(_ shipments: [RequestShipment]) -> [RequestShipment] {
        shipments.map { shipment in
            var shipment = shipment
            shipment.sealed = shipment.sealed.filter { requestPages.insert($0.serial).inserted }
            let checksum = shipment.open.checksum
            if openPages.updateValue(checksum, forKey: shipment.project) == checksum { shipment.open = RequestPage() }
            return shipment
        }
    }
}

extension RequestShipment {
    /// Divides shipments into parcels of about 4 MiB.
    static func parcels(of shipments: [RequestShipment]) -> [Parcel] {
        let byteCountMax = 4 << 20
        var (parcels, byteCount) = ([Parcel](), byteCountMax)
        for shipment in shipments {
            var rest = shipment.sealed[...]
            repeat {
                if byteCount >= byteCountMax {
                    parcels.append(Parcel())
                    byteCount = 0
                }
                var part = shipment
                part.sealed = []
                while byteCount < byteCountMax, let page = rest.popFirst() {
                    part.sealed.append(page)
                    byteCount += page.byteCount
                }
                if !rest.isEmpty { part.open = RequestPage() }
                byteCount += part.open.byteCount
                parcels[parcels.count - 1].shipments.append(part)
            } while !rest.isEmpty
        }
        return parcels
    }
}
