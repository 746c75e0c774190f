import NodeSettings
import Testing

enum ConfigurationDocument {
    static let path = "docs/reference/configuration.md"

    static func problems(in repository: Repository) -> [String] {
        guard let page = repository.texts[path] else { return ["\(path) is missing"] }
        let problems = SettingsPage.problems(in: page)
        return SettingsPage.updated(page) == page ? problems : problems + ["\(path) is outdated: run make settings"]
    }
}

@Suite("Documents")
struct DocumentTests {
    @Test(
        "docs/reference/configuration.md describes all settings of laureld, with their kind, values, default and scope")
    func configuration() { #expect(ConfigurationDocument.problems(in: .here) == []) }

    @Test(
        "Canary: a missing, a made-up and a wrongly described setting are found",
        arguments: [
            ("### `http`", "### `https`", 2), ("### `http`\n", "### `colour`\n\n### `http`\n", 1),
            ("default `127.0.0.1:8080`", "default `127.0.0.1:80`", 1), ("| [`redis`]", "| [`rediss`]", 1),
            ("\n## All settings\n", "\n## Some settings\n", 1),
        ])
    func configurationCanary(text: String, replacement: String, problems: Int) throws {
        let page = try #require(Repository.here.texts[ConfigurationDocument.path])
        #expect(page.contains(text))
        let files = [ConfigurationDocument.path: page.replacing(text, with: replacement, maxReplacements: 1)]
        #expect(ConfigurationDocument.problems(in: Repository(files)).count == problems)
    }

    @Test("Updating the page changes its generated parts only, and once")
    func updating() {
        let page = """
            # Configuration

            ## All settings

            | old |

            ## Keys

            ### `shards`

            The number is fixed.

            ### `http-idle-seconds`

            integer · default `1` · cluster

            | of the text | stays |
            """
        let updated = SettingsPage.updated(page)
        let lines = updated.split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.count { $0.hasPrefix("| [`") } == Setting.all.count)
        #expect(!updated.contains("| old |"))
        #expect(
            updated.hasSuffix(
                """

                ## Keys

                ### `shards`

                integer · 1 to 4096 · default `256` · cluster

                The number is fixed.

                ### `http-idle-seconds`

                integer, seconds · 1 to 3600 · default `75` · node

                | of the text | stays |
                """))
        #expect(SettingsPage.updated(updated) == updated)
    }
}
