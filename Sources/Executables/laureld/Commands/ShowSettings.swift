import ArgumentParser
import HostProcess
import NodeSettings

/// `laureld settings`: the settings that a node would start with, and where each comes from.
struct ShowSettings: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Show and check all settings, or explain one. Starts nothing.",
        discussion: "Takes the same flags, variables and file as the node.")

    @Argument(help: "The setting to explain, such as http.") var key: String?
    @Option(
        help: ArgumentHelp(
            "Print the page docs/reference/configuration.md with its generated parts renewed.", valueName: "file",
            visibility: .hidden))
    var page: String?
    @OptionGroup var options: ServeOptions

    func run() throws {
        let console = Console()
        if let page {
            var text = SettingsPage.updated(try TextFile.read(page))
            // The console adds the last line end.
            if text.hasSuffix("\n") { text.removeLast() }
            return console.say(text)
        }
        if let key {
            guard let setting = Setting.all.first(where: { $0.key == key }) else {
                throw ValidationError(
                    "there is no setting \(key)\(Setting.suggestion(for: key, among: Setting.all.map(\.key)))")
            }
            return console.say(setting.explanation)
        }
        var settings = try options.settings()
        let width = Setting.all.map(\.key.count).max() ?? 0
        for setting in Setting.all {
            let padding = String(repeating: " ", count: width - setting.key.count + 2)
            let text = setting.isSecret ? "(not shown)" : settings.texts[setting.key] ?? ""
            let value = settings.sources[setting.key].map { "\(text)  from \($0)" } ?? setting.defaultText
            console.say(setting.key + padding + value)
        }
        settings.adaptMemory()
        for remark in settings.remarks + settings.cautions.map({ "\($0) \($1)" }) { console.say(remark) }
    }
}

extension Setting {
    fileprivate var explanation: String {
        """
        \(key): \(meaning)
          \(type)\(values.isEmpty ? "" : ": \(values)"); default \(defaultText)
          \(environmentName)=…, --set \(key)=…, or \(key): … in the file of settings
        """
    }
}
