import Testing

@Suite("The table of features")
struct FeatureTableTests {
    private static let path = "docs/start/features.md"

    /// The tests behind each row, by the page that the row links to.
    private static let evidence: [String: [String]] = [
        "build/leaderboards": ["CombiningTests", "ShardModelTests", "EntryExpiryTests", "BoardFileTests"],
        "build/scores": ["RequestTableTests", "test_atomic", "test_twin"],
        "build/rankings": ["PagingTests", "RestingTests", "AgeTests", "test_searches"],
        "build/seasons": ["SeasonQueryTests", "SeasonGoldenTests", "PastTests"],
        "build/dimensions": ["DimensionTests", "RunDimensionTests"],
        "build/levels": ["test_level_outcomes", "test_level_management", "test_standings", "test_twin"],
        "build/tournaments": ["test_contests", "test_twin"],
        "build/clans": ["test_twin"],
        "build/rewards": ["SealedSeasonTests", "test_results", "test_atomic", "test_twin"],
        "build/live-boards": ["LiveBoardTests"],
        "build/webhooks": ["WebhookTests"],
        "build/authentication": ["AuthorizationTests", "LimitTests"],
        "build/formats": ["test_display"],
        "build/attachments": ["test_attachments", "test_storage_shares", "test_twin"],
        "build/verified-runs": ["test_runs", "test_verifier", "test_twin"],
        "build/chat": ["test_chat"],
        "build/guests": ["test_guests", "test_linked_accounts", "test_twin"],
        "build/friends": ["FollowTests", "test_friends"],
        "build/logins": ["test_logins"],
        "build/names": ["ProfileTests", "test_profiles", "test_name_rules"],
        "build/testing": ["test_contests"],
        "run/moderation": ["HidingTests", "ReviewTests", "test_reviews"],
        "run/clear": ["ClearingTests", "test_clearing"],
        "run/undelete": ["TrashTests", "test_undeletion"],
        "run/strikes": ["StrikeTests", "test_strikes"],
        "run/re-ranking": ["ReplayTests", "test_replays", "test_contests"],
        "run/player-data": ["EventTests", "test_player_data"],
        "migrate/adopt": ["AdoptionTests", "test_adoption"],
        "migrate/import-export": ["test_imports"],
        "reference/sdks": ["test_rules"],
        "operate/tenants": ["FairnessTests", "BillingTests", "DashboardTests"],
        "cluster/setup": ["test_cluster_init", "test_cluster_limits", "test_pools"],
        "cluster/regions": ["RegionsTests"],
    ]

    private func rows(in repository: Repository) -> [Substring] {
        Array(repository.texts[Self.path]!.split(separator: "\n").filter { $0.hasPrefix("|") }.dropFirst(2))
    }

    private func unproven(in repository: Repository, by evidence: [String: [String]]) -> [Substring] {
        let tests = Set(
            repository.paths.filter { $0.hasPrefix("Tests/") }.compactMap {
                $0.split(separator: "/").last?.prefix { $0 != "." }
            })
        return rows(in: repository).filter { row in
            guard let page = row.firstMatch(of: /\]\(\.\.\/([^.]+)\.md\)/)?.1, let named = evidence[String(page)] else {
                return true
            }
            return repository.texts["docs/\(page).md"] == nil || !named.allSatisfy { tests.contains($0[...]) }
        }
    }

    @Test("Each feature links to its page and has tests")
    func tests() {
        #expect(rows(in: .here).count == Self.evidence.count)
        #expect(unproven(in: .here, by: Self.evidence) == [])
    }

    @Test("Canary: a feature without a link, a page or an existing test is found")
    func canary() {
        let page = "| Feature |\n|---|\n| [a](../a.md) |\n| [b](../b.md) |\n| [c](../c.md) |\n| d |"
        let repository = Repository([Self.path: page, "docs/a.md": "", "docs/b.md": "", "Tests/A.swift": ""])
        #expect(unproven(in: repository, by: ["a": ["A"], "b": ["B"], "c": ["A"]]).count == 3)
    }
}
