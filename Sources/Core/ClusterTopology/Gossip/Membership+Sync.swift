internal import Leaderboards
internal import Randomness

/// Periodic comparison of the whole state, which repairs missed updates, and reunions with nodes that are believed
/// dead. Each packet of a state is useful by itself, so lost ones do no harm.
extension Membership {
    mutating func beginSync(at now: Instant, effects: inout [Effect]) {
        syncDue = now.advanced(by: settings.syncInterval)
        forgetDead(at: now)
        guard let node = ring.pick(1, random: &random).first else { return }
        offerSync(to: known[node]!.description.endpoint, effects: &effects)
    }

    /// Contacts a node that isn't present: a dead one, or a seed where no member is known.
    mutating func beginReunion(at now: Instant, effects: inout [Effect]) {
        let interval = ring.count == 0 ? settings.reunionIntervalAlone : settings.reunionInterval
        reunionDue = now.advanced(by: interval)
        let present = Set(ring.ids.map { known[$0]!.description.endpoint })
        var absent = Set(known.values.filter { $0.state == .dead }.map(\.description.endpoint))
        absent.formUnion(seeds)
        absent.subtract(present)
        absent.remove(description.endpoint)
        guard let endpoint = absent.sorted().randomElement(using: &random) else { return }
        offerSync(to: endpoint, effects: &effects)
    }

    mutating func offerSync(to endpoint: Endpoint, effects: inout [Effect]) {
        send(.syncOffer(digest), to: endpoint, effects: &effects)
    }

    /// Covers present members only, since nodes forget dead ones at different times.
    var digest: SyncDigest {
        var digest = SyncDigest(members: Self.hash(id.number, incarnation), pieces: 0)
        for id in ring.ids { digest.members &+= Self.hash(id.number, known[id]!.incarnation) }
        for piece in pieces.values {
            let key = UInt64(piece.key.kind.rawValue) << 16 | UInt64(piece.key.shard.number)
            digest.pieces &+= Self.hash(Self.hash(key, piece.epoch), piece.number)
        }
        return digest
    }

    private static func hash(_ left: UInt64, _ right: UInt64) -> UInt64 {
        SplitMix64.mixed(SplitMix64.mixed(left &+ 0x9E37_79B9_7F4A_7C15) ^ right)
    }

    mutating func answerOffer(_ offered: SyncDigest, to endpoint: Endpoint, effects: inout [Effect]) {
        let own = digest
        var sections: SyncSections = []
        if offered.members != own.members { sections.insert(.members) }
        if offered.pieces != own.pieces { sections.insert(.pieces) }
        sendState(sections, to: endpoint, wanting: sections, effects: &effects)
    }

    /// - Parameter wanted: sections that the receiver should send back
    mutating func sendState(
        _ sections: SyncSections, to endpoint: Endpoint, wanting wanted: SyncSections, effects: inout [Effect]
    ) {
        guard !sections.isEmpty else { return }
        var packets: [[UInt8]] = []
        if sections.contains(.members) { packets += pack([ownUpdate], then: memberUpdates()) }
        if sections.contains(.pieces) { packets += pack([], then: knownPieces.map(Update.piece)) }
        // Only the first packet asks for an answer.
        for (index, updates) in packets.enumerated() {
            var writer = Packet.header(from: id, .syncState(wanted: index == 0 ? wanted : []))
            writer.append(updates)
            transmit(writer.bytes, to: endpoint, effects: &effects)
        }
        if packets.isEmpty, !wanted.isEmpty {
            transmit(Packet(from: id, .syncState(wanted: wanted)).encoded(), to: endpoint, effects: &effects)
        }
    }

    var ownUpdate: Update { .alive(id, incarnation: incarnation, description) }

    private func memberUpdates() -> [Update] {
        members.map { member in
            let (node, incarnation) = (member.id, member.incarnation)
            return switch member.state {
            case .alive: .alive(node, incarnation: incarnation, member.description)
            case .suspect: .suspect(node, incarnation: incarnation, accuser: suspicions[node]!.accusers[0])
            case .dead: .dead(node, incarnation: incarnation, accuser: id)
            case .left: .dead(node, incarnation: incarnation, accuser: node)
            }
        }
    }

    /// Splits updates into packets. Starts at a random update, so that over time all are sent even if they exceed the
    /// limit.
    private mutating func pack(_ first: [Update], then updates: [Update]) -> [[UInt8]] {
        let room = settings.packetBytesMax - Packet.syncStateHeaderBytes
        let start = updates.isEmpty ? 0 : random.below(updates.count)
        var packets: [[UInt8]] = []
        var current: [UInt8] = []
        for update in first + updates[start...] + updates[..<start] {
            let bytes = update.encoded()
            if current.count + bytes.count > room {
                packets.append(current)
                current = []
                guard packets.count < settings.syncPacketsMax else { return packets }
            }
            current += bytes
        }
        if !current.isEmpty { packets.append(current) }
        return packets
    }

    private mutating func forgetDead(at now: Instant) {
        for member in members where !member.isPresent && now - member.since > settings.deadKept {
            known[member.id] = nil
        }
    }

    // MARK: Pieces

    /// - Returns: whether the piece is new
    mutating func keep(_ piece: Piece) -> Bool {
        if let old = pieces[piece.key] {
            guard piece.isNewer(than: old) else { return false }
        } else if pieces.count >= settings.piecesMax {
            counters.piecesRefused += 1
            return false
        }
        pieces[piece.key] = piece
        broadcasts.add(.piece(piece.key), .piece(piece), isUrgent: piece.key.kind != .highWaterMark)
        return true
    }
}

extension Packet {
    /// Version, kind, sender, wanted sections.
    static let syncStateHeaderBytes = 11
}
