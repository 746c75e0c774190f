internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

/// A key with its shard.
final class KeyReference: Sendable {
    let key: LeaderboardKey
    let place: ShardPlace
    let name: [UInt8]

    init(_ key: LeaderboardKey, at place: ShardPlace) {
        self.key = key
        self.place = place
        name = key.name
    }
}

/// The most recent keys of one event loop's clients with their shards, because finding the shard of a key takes a
/// cryptographic hash.
///
/// Used on its event loop only, hence `@unchecked Sendable`. Remembers as many keys as it has slots.
final class KeyCache: @unchecked Sendable {
    private let service: any SortedSetService
    private var slots: [KeyReference?]
    /// That of the places in the slots.
    private var version: UInt64
    private var places: ShardPlaces?
    /// Whether references since the last `refresh` may have two places for one key.
    private(set) var hasMixedPlaces = false
    /// The project that was asked about last, and the place of all its keys if they lie together.
    private var lastProject: String?
    private var commonPlace: ShardPlace?
    /// Shared by the event loop's runs.
    var spareParts = SpareParts()
    var spareMultiShard: [MultiShardBatch] = []

    /// - Parameter slotCount: a power of two
    init(service: any SortedSetService, slotCount: Int = 4096) {
        self.service = service
        version = service.placesVersion
        places = service.localPlaces
        slots = Array(repeating: nil, count: slotCount)
    }

    /// Forgets all keys if they may have other places now.
    func refresh() {
        let current = service.placesVersion
        if current == version { return }
        (version, places, lastProject) = (current, service.localPlaces, nil)
        slots = Array(repeating: nil, count: slots.count)
        hasMixedPlaces = false
    }

    /// Whether keys may have got other places since the last `refresh`.
    var isStale: Bool { service.placesVersion != version }

    /// Nil if the key is too long, or has the prefix of a database.
    func reference(_ bytes: UnsafeRawBufferPointer, project: String) -> KeyReference? {
        guard bytes.count <= PreparedCommand.keyByteCountMax else { return nil }
        let index = Int(truncatingIfNeeded: KeyHash.of(bytes)) & (slots.count - 1)
        if let known = slots[index], known.name.withUnsafeBytes({ bytes.hasBytes(of: $0) }),
            known.key.project == project
        {
            return known
        }
        let key = LeaderboardKey(project: project, name: bytes)
        guard key.database == 0 else { return nil }
        let reference = KeyReference(key, at: service.place(of: key))
        if isStale { hasMixedPlaces = true }
        slots[index] = reference
        return reference
    }

    /// Whether the project that was asked about last has its values in many shards.
    var spreadsValues: Bool { places != nil && commonPlace == nil }

    /// The place of a key in ASCII. It isn't remembered, because values have too many keys.
    func place(of id: UnsafeRawBufferPointer, project: String) -> ShardPlace {
        guard let places else { return service.place(of: LeaderboardKey(project: project, name: id)) }
        if project != lastProject {
            let key = LeaderboardKey(project: project, id: "")
            (lastProject, commonPlace) = (project, key.liesTogether ? places.place(of: key) : nil)
        }
        return commonPlace ?? places.place(ofHash: ShardMap.hash(of: id, project: project), project: project)
    }
}
