/// A modified client that makes as many guests as it gets, and takes as much of everything as it can.
struct Spoilsport {
    enum Move: String, CaseIterable {
        case guests, reads, scores, batches, uploads, tracks, clans, attachments, streams, pages
    }

    private let device: Device
    private let game: SpoiledGame.Setup
    private var numbers: SeededNumbers
    private var guests: [Device.Guest] = []

    init(_ number: Int, in game: SpoiledGame.Setup) {
        self.game = game
        device = Device(address: "127.2.\(number % game.spoilsportCount).1", targets: game.targets)
        numbers = SeededNumbers(seed: UInt64(number) + 1 << 32)
    }

    mutating func play() throws -> (Move, Device.Response) {
        device.node += 1
        let move = guests.isEmpty ? pick([.guests, .reads, .streams, .pages]) : pick(Move.allCases)
        return (move, try play(move))
    }

    private mutating func play(_ move: Move) throws -> Device.Response {
        let bare = Device.Guest(user: "nobody", token: game.key)
        let guest = guests.isEmpty ? bare : pick(guests)
        let (reader, time) = (pick([guest, bare]).token, 60_000 + numbers.below(60_000))
        func submit(_ body: String, from device: Device) -> Device.Response {
            device.send("/v1/scores/update", body, as: guest.token)
        }
        switch move {
        case .guests:
            let response = device.send("/v1/sessions", "{}", as: game.key)
            if response.refusal == nil { guests.append(try Device.Guest(response: response.body)) }
            return response
        case .reads: return device.send("/v1/leaderboards/time-trial/top?limit=100", as: reader)
        case .scores: return submit(guest.lap(time, on: "track-0"), from: device)
        case .batches: return submit(#"{"updates":[\#(scores(of: guest).joined(separator: ","))]}"#, from: device)
        case .uploads:
            let lines = scores(of: guest).joined(separator: "\n")
            return device.send("/v1/scores/bulk", lines, type: "application/x-ndjson", as: guest.token)
        case .tracks: return submit(guest.lap(time, on: madeUpName()), from: device)
        case .clans: return submit(guest.points(1, for: madeUpName()), from: device)
        case .attachments:
            let track = numbers.below(2) == 0 ? madeUpName() : "track-\(numbers.below(SpoiledGame.trackCount))"
            return submit(guest.lap(time, on: track, attachmentBytes: size(from: 4096, to: 1 << 20)), from: device)
        case .streams:
            if numbers.below(3) == 0 { return device.hold("/b/\(game.page)/live", as: nil) }
            return device.hold("/v1/leaderboards/time-trial/live", as: reader)
        case .pages: return device.send("/b/\(game.page)?rows=100&\(pick(["x", "user"]))=\(madeUpName())", as: nil)
        }
    }

    private mutating func scores(of guest: Device.Guest) -> [String] {
        let isLap = numbers.below(2) == 0
        return (0..<size(from: 4, to: 1000)).map { _ in
            isLap ? guest.lap(90_000, on: madeUpName()) : guest.points(1, for: madeUpName())
        }
    }

    /// Each size is half as likely as half of it. Small ones take the room that large ones leave.
    private mutating func size(from least: Int, to most: Int) -> Int {
        var size = least
        while size < most, numbers.below(2) == 0 { size *= 2 }
        return min(size, most)
    }

    private mutating func madeUpName() -> String { "made-up-\(numbers.below(.max))" }

    private mutating func pick<Item>(_ items: [Item]) -> Item { items[numbers.below(items.count)] }
}
