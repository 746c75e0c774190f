import AdminUseCases
import AsyncIO
import ControlPlane
import EventHistories
import Events
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import Tenancy
import UseCases

/// Shows a player's ranks and events, and bans or erases the player.
struct PlayerPage: DashboardPage {
    let state: PageState
    let name: String
    let events: [EventDocument]
    let boards: AdminPage<LeaderboardDescription>
    let isPartial: Bool
    let standings: [Standing]
    let isBanned: Bool
    let hiddenOn: [LeaderboardDescription]
    let scoreList: ScoreList?
    let linkedIDs: [[UInt8]]
    let devices: PlayerDevices?
    let block: PlayerMark?
    let guests: [SourceGuest]

    struct Standing: Sendable {
        var board: LeaderboardDescription
        var window: String?
        var season: String?
        var page: Page
        var entry: Entry
    }

    private static let standingBoardCountMax = 200
    private static let eventCountMax = 20

    /// With `after`, their places on the leaderboards after that one.
    static func load(_ context: RequestContext) async throws -> any View {
        guard let bytes = try? context.player(context.query).name else {
            return FindPlayerPage(state: context.state)
        }
        return try await load(bytes, context)
    }

    private static func load(_ bytes: [UInt8], _ context: RequestContext) async throws -> any View {
        let name = EventDocument.text(of: bytes)
        let events =
            try await context.history?.latest(of: context.project.id.text, user: name, limit: eventCountMax) ?? []
        let boards = try await context.leaderboards(after: context.query["after"], limit: standingBoardCountMax)
        let isPartial = boards.next != nil || context.query["after"] != nil
        let recent = isPartial ? try await leaderboards(context, in: events, besides: boards.items) : []
        let standings = try await standings(context, of: bytes, on: boards.items + recent)
        let defined = Set((boards.items + recent).filter { !$0.definition.isPlainSet }.map(\.key.id))
        let played = (events.map(\.leaderboard) + standings.map(\.board.key.id)).filter(defined.contains)
        let scoreList = try await scoreList(context, of: bytes, on: played)
        let linkedIDs = try await context.actions.linkedIDs(of: bytes, by: context.principal)
        let devices = try await devices(context, of: bytes)
        let block = try await context.actions.block(of: bytes, by: context.principal)
        let guests =
            context.mayChange ? try await context.actions.guests(fromSourceOf: bytes, by: context.principal) : []
        let hasAccount =
            devices?.devices.isEmpty == false || block != nil
            || ["sign-out", "unblock"].contains(context.query["done"])
        if bytes.mayBeLogin, let guest = linkedIDs.first, standings.isEmpty, scoreList?.scores.isEmpty ?? true {
            return try await load(guest, context)
        }
        if standings.isEmpty, events.isEmpty, linkedIDs.isEmpty, !hasAccount, scoreList?.scores.isEmpty ?? true {
            // A player with a name has a page even without a score.
            let names = await context.actions.names.names(of: [bytes], in: context.project.id.text)
            if names.isEmpty, context.query["done"] != "reset-name" {
                let search = try await FindPlayerPage(searching: name, context)
                // A player who only reads has left no other trace, and may need blocking.
                let heavy = await context.admin.hooks.traffic(context.project.id).players
                let isKnown = search.matches.contains { $0.user == bytes } || heavy.contains { $0.name == bytes }
                if !isKnown, !isPartial || !search.matches.isEmpty { return search }
            }
        }
        let isBanned = try await context.service.isBanned(bytes, in: context.project.id.text)
        let hiddenOn = try await leaderboards(context, hiding: bytes, among: standings)
        return Self(
            state: context.state, name: name, events: events, boards: boards, isPartial: isPartial,
            standings: standings, isBanned: isBanned, hiddenOn: hiddenOn, scoreList: scoreList, linkedIDs: linkedIDs,
            devices: devices, block: block, guests: guests)
    }

    func render() -> HTML {
        let further = boards.link(
            "Look at further leaderboards", to: "\(home)/player?user=\(Form.encoded(name))&after=")
        let partial: HTML? =
            isPartial
            ? "<p class=\"small soft\">This covers \(Words.count(boards.items.count, "leaderboard")) in the order of their names, and those of the player’s latest events.</p>\(further)"
            : nil
        let best = standings.min { ($0.entry.rank, $1.page.total) < ($1.entry.rank, $0.page.total) }
        let title: HTML =
            best.map { best in
                "<strong><bdi>\(playerLabel(name))</bdi></strong> is <strong>\(Words.ordinal(best.entry.rank.number))</strong> of \(Words.number(best.page.total)) on \(link(toBoard: best.board.key.id))."
            }
            ?? "<strong><bdi>\(playerLabel(name))</bdi></strong> is on \(isPartial ? "none of these boards" : "no board now")."
        let places: [HTML] = isBanned ? ["all boards"] : boardLabels(hiddenOn.map(\.key.id))
        let also: HTML? =
            places.isEmpty ? nil : "<p class=\"also\">Hidden on \(places): only they can still see themselves.</p>"
        let links: [HTML] = linkedIDs.map { "<p class=\"also\">Linked to \(link(to: text(of: $0))).</p>" }
        let reviews: HTML? =
            state.hasMoreReviews || openReviews.contains { $0.finding.user == name }
            ? "<p><a href=\"\(home)/review?user=\(Form.encoded(name))\">Their open reviews</a></p>" : nil
        return frame(
            playerLabel(name), in: nil,
            """
            <header class="field"><div class="wide"><p class="when"><code>\(name)</code></p><h1 class="say">\(title)</h1>\(also)\(blockNotice)\(links)</div></header>
            <div class="wide page split">
              <section aria-labelledby="places"><h2 id="places">Where they stand</h2>\(table(standings))\(partial)</section>
              <section aria-labelledby="scores"><h2 id="scores">What they did</h2>\(table(events))\(events.count < Self.eventCountMax ? nil : earlierEvents)\(reviews)</section>
              \(scoreList.map(section))\(devices.map(deviceSection))\(sourceSection)
              <div class="beside">\(mayChange ? actions(name, isBanned, hiddenOn) : nil)</div>
            </div>
            \(done(name))
            """)
    }

    /// The leaderboards that events name, as far as they still exist.
    private static func leaderboards(
        _ context: RequestContext, in events: [EventDocument], besides known: [LeaderboardDescription]
    ) async throws -> [LeaderboardDescription] {
        var boards: [LeaderboardDescription] = []
        for id in Set(events.map(\.leaderboard)).subtracting(known.map(\.key.id)).sorted() where !id.isEmpty {
            if let board = try await context.leaderboard(named: id) { boards.append(board) }
        }
        return boards
    }

    /// Their entries in the all-time rankings and the current seasons, which a hidden player has as well.
    private static func standings(_ context: RequestContext, of user: [UInt8], on boards: [LeaderboardDescription])
        async throws -> [Standing]
    {
        let rankings = boards.flatMap { board in
            board.definition.windows.filter { $0.snapshotsKept == nil }.map { (board, Optional($0.name)) } + [
                (board, nil)
            ]
        }
        return try await rankings.concurrentMap { board, window in
            let page = try await context.page(of: board, BoardSelector(window: window), .around(user: user, radius: 0))
            guard let page, let entry = page.entries.first else { return nil }
            return Standing(board: board, window: window, season: page.season, page: page, entry: entry)
        }.compactMap(\.self)
    }

    /// The last possible name before this one. In a list in the order of names, the user comes next, if at all.
    private static func predecessor(of user: [UInt8]) -> [UInt8]? {
        var before = user
        let last = before.removeLast()
        if last > 0 { before += [last - 1] + [UInt8](repeating: 255, count: 255 - before.count - 1) }
        return before.isEmpty ? nil : before
    }

    /// The leaderboards that hide the user themselves, whatever the project does.
    private static func leaderboards(_ context: RequestContext, hiding user: [UInt8], among standings: [Standing])
        async throws -> [LeaderboardDescription]
    {
        var seen: Set<String> = []
        let boards = standings.map(\.board).filter { seen.insert($0.key.id).inserted }
        let before = predecessor(of: user)
        let answers: [Bool] = try await boards.concurrentMap { board in
            let found = try await context.service.answer(HiddenQuestion(board.key, after: before, limit: 1)).value.names
            return found.first == user
        }
        return zip(boards, answers).filter { $0.1 }.map { $0.0 }
    }

    private func table(_ standings: [Standing]) -> HTML {
        if standings.isEmpty { return "<p class=\"soft\">They have no entry here.</p>" }
        // All time says nothing new as long as the first season lasts.
        let telling = standings.filter { own in
            own.season != nil
                || !standings.contains {
                    $0.board.key == own.board.key && $0.season != nil && $0.entry.score == own.entry.score
                }
        }
        let rows: [HTML] = telling.map { standing in
            let format = ScoreFormat(
                telling.filter { $0.board.key == standing.board.key }.map(\.entry.score), of: standing.board.definition)
            let definition = standing.board.definition
            let season = standing.season ?? (definition.isPlainSet ? "sorted set" : "all time")
            let total = standing.page.total
            let better = total > 1 ? 100 * (total - standing.page.offset - 1) / (total - 1) : 100
            let changed = standing.entry.updatedAt.map { Words.ago($0, now) } ?? ""
            return """
                <tr><th scope="row">\(link(toBoard: standing.board.key.id)) <small>\(season)</small>\(attachmentLink(standing))</th>\
                <td class="num">\(Words.number(standing.entry.rank.number)) <small>of \(Words.number(total))</small></td><td class="num extra">\(better)%</td>\
                <td class="num">\(format.text(standing.entry.score))</td><td class="num extra soft">\(changed)</td></tr>
                """
        }
        return dataTable(
            rows, "Board", .number("Place"), .extraNumber("Better than"), .number("Score"), .extraNumber("Last change"))
    }

    private func table(_ events: [EventDocument]) -> HTML {
        if events.isEmpty { return "<p class=\"soft\">No events are kept about them.</p>" }
        let decimals = Dictionary(grouping: events, by: \.leaderboard).mapValues { events in
            Numerals.decimals(toTellApart: events.compactMap { Details($0).score })
        }
        let rows: [HTML] = events.map { event in
            let details = Details(event)
            let score =
                details.text("score", decimals: decimals[event.leaderboard] ?? 0, formatter(ofBoard: event.leaderboard))
                ?? ""
            let rank =
                details.text("rank").map {
                    Words.ordinal(ClientNumber.opaque($0.filter(\.isNumber), as: Int.self) ?? 0)
                } ?? ""
            return """
                <tr><td><time datetime="\(event.at.description)">\(Words.whenShort(event.at, now))</time></td><td>\(boardLabel(event.leaderboard))</td>\
                <td>\(event.type.inWords)\(details.of("season"))</td><td class="num">\(score)</td><td class="num extra">\(rank)</td></tr>
                """
        }
        return dataTable(rows, "When", "Board", "What", .number("Score"), .extraNumber("Place"), kind: "list tight")
    }

    private func attachmentLink(_ standing: Standing) -> HTML? {
        guard let size = standing.entry.attachmentByteCount else { return nil }
        let address =
            "\(home)/leaderboards/\(Form.encoded(standing.board.key.id))"
            + AttachmentDownload.path(user: name, window: standing.window, season: standing.season)
        return " <small><a href=\"\(address)\" download>Attachment, \(Words.size(size))</a></small>"
    }

    // MARK: What can be done

    private var nameReset: HTML? {
        guard let user = playerName(name), state.labels.name(of: user) != nil else { return nil }
        let confirmation = dialog(
            "reset-name", on: (name: "of", id: "player"), to: "\(home)/player",
            "Reset the name <bdi>\(playerLabel(name))</bdi>?",
            "<input type=\"hidden\" name=\"user\" value=\"\(name)\"><p>Rankings show their id until they choose another name. They can’t choose this one again.</p>",
            "Reset name")
        return """
            <div class="stack"><a class="button" href="#reset-name-player">Reset name…</a><p class="small soft">For an offensive name. Their scores stay.</p></div>\(confirmation)
            """
    }

    private func actions(_ name: String, _ isBanned: Bool, _ hiddenOn: [LeaderboardDescription]) -> HTML {
        let address = "\(home)/player"
        let mistake = mistake(if: form["do"] == "forget")
        let showing: [HTML] = hiddenOn.map { board in
            let place = "window=\(Form.encoded(board.definition.usualBoard.window ?? "all"))"
            return button(
                "Show on \(boardLabel(board.key.id))", to: "\(home)/leaderboards/\(Form.encoded(board.key.id))",
                [("user", name), ("place", place), ("do", "show")])
        }
        let hiding: HTML =
            isBanned
            ? "\(button("Show on all boards", to: address, [("user", name), ("do", "show")]))"
            : "\(button("Hide on all boards", to: address, [("user", name), ("do", "hide")]))<p class=\"small soft\">Everybody else stops seeing them at once. You can undo it.</p>"
        let forgetting = dialog(
            id: "forget", [("do", "forget"), ("user", name)], to: "\(address)#forget",
            "Forget <bdi>\(playerLabel(name))</bdi> for good?",
            "<p>This erases their places, scores and every mention in past seasons. Nobody can bring them back.</p>\(mistake.confirmation("Type their name or id to be sure"))",
            "Forget them", cancel: "Keep them")
        return """
            <section><h2>If something is wrong</h2><div class="stack">\(showing)\(hiding)</div>\(blocking)\(nameReset)
            <div class="stack"><a class="button" href="\(address)/export?user=\(Form.encoded(name))" download>Export their data</a><p class="small soft">Everything that is stored about them, as JSON.</p></div>
            <div class="stack"><a class="button danger" href="#forget">Forget this player…</a><p class="small soft">For when they ask you to. You can’t undo it.</p></div></section>
            \(forgetting)
            """
    }

    static func query(afterRefusing form: Form) -> Form {
        Form("user=" + Form.encoded(form["user"] ?? "") + (form["board"].map { "&board=" + Form.encoded($0) } ?? ""))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (text, name) = try context.player(context.form)
        let action = context.form["do"] ?? ""
        switch action {
        case "hide", "show":
            try await context.actions.setBanned(action == "hide", user: name, by: context.principal)
        case "block", "unblock":
            try await context.actions.setBlocked(
                action == "block", user: name, seconds: blockSeconds(in: context.form), by: context.principal)
        case "source":
            guard let all = context.form["all"].flatMap(SourceAction.init) else { throw AdminProblem.notFound }
            _ = try await context.actions.apply(
                all, toSourceOf: name, seconds: blockSeconds(in: context.form), by: context.principal)
        case "strike", "restore": return try await submitStrike(context, action: action)
        case "reset-name": try await context.actions.resetName(of: name, by: context.principal)
        case "sign-out":
            try await context.actions.signOut(device: context.form["device"] ?? "", of: name, by: context.principal)
        case "transfer-code":
            let code = try await context.actions.issueTransferCode(for: name, by: context.principal).code
            return .page(TransferCodeView(state: context.state, user: text, code: code).render(), status: 201)
        case "forget":
            let shown = await context.actions.names.names(of: [name], in: context.project.id.text)[name]
            guard let typed = context.form["sure"], typed == text || typed == shown else {
                throw AdminProblem(.invalidFields, "The name that you typed isn’t theirs, so nothing was erased.")
            }
            var last: String?
            repeat {
                last = try await context.actions.erase(name, after: last, by: context.principal).last
            } while last != nil
            return .redirect(to: "\(context.home)/player?done=forget")
        default: throw AdminProblem.notFound
        }
        return .redirect(to: "\(context.home)/player?user=\(Form.encoded(text))&done=\(action)")
    }

    private func done(_ name: String) -> HTML? {
        let address = "\(home)/player"
        switch query["done"] {
        case "hide":
            return toast(
                "<bdi>\(playerLabel(name))</bdi> is hidden on all boards. Only they can still see themselves.",
                undo: button("Undo", to: address, [("user", name), ("do", "show")]))
        case "strike", "restore": return strikeToast(isStruck: query["done"] == "strike")
        case "block": return toast("Blocked.", undo: button("Undo", to: address, [("user", name), ("do", "unblock")]))
        case "unblock": return toast("Unblocked.")
        case "source": return toast("Applied to all guests from this source.")
        case "sign-out": return toast("Signed out.")
        case "reset-name": return toast("Their name is reset.")
        case "show": return toast("<bdi>\(playerLabel(name))</bdi> is shown again on all boards.")
        default: return nil
        }
    }
}

extension EventType {
    fileprivate var inWords: String {
        switch self {
        case .scoreChanged: "a new score"
        case .scoreKept: "a score that changed nothing"
        case .scoreStruck: "a score was struck"
        case .scoreRestored: "a score was restored"
        case .leaderChanged: "took the lead"
        case .entryRemoved: "removed"
        case .reviewOpened: "flagged for review"
        case .entryExpired: "left after a long time"
        case .entryHidden, .userHidden: "hidden"
        case .entryShown, .userShown: "shown again"
        case .rewardClaimed: "claimed a reward"
        case .groupChanged: "changed their group"
        default: name
        }
    }
}
