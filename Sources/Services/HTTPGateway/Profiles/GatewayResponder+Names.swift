import ControlPlane
import EventDocuments
import HTTPConventions
import HTTPTypes
import Hummingbird
import JSON
import NameRules
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Display names in the responses of other routes, and from the metadata of scores.
extension GatewayResponder {
    var nameDirectory: NameDirectory { configuration.names }

    func named(_ events: [EventDocument], in project: String) async -> [EventDocument] {
        let names = await nameDirectory.names(of: events.flatMap(\.mentionedUsers), in: project)
        return names.isEmpty ? events : events.map { $0.named(from: names) }
    }

    func named(_ page: Positioned<Page>, in project: String, isRequired: Bool) async throws -> Positioned<Page> {
        guard isRequired else { return await nameDirectory.named(page, in: project) }
        var page = page
        page.value.entries = try await nameDirectory.withAllNames(page.value.entries, in: project)
        return page
    }

    /// For exports, which wait or fail rather than omit names.
    func withAllNames(_ events: [EventDocument], in project: String) async throws -> [EventDocument] {
        let names = try await service.currentNames(of: Array(Set(events.flatMap(\.mentionedUsers))), in: project)
        return events.map { $0.named(from: names) }
    }

    /// Whether `adoptNames` may have work to do.
    func mayAdoptNames(from batch: SubmissionBatch, project: String) -> Bool {
        batch.submissions.contains { !$0.metadata.isEmpty }
            && gatekeeper.namePolicy(of: ProjectID(unchecked: project)).isFromMetadata
    }

    /// Makes `metadata.name` the name of each player whose score wasn't refused, if the project asks for that.
    ///
    /// The scores are durable by now, so a name that can't be set doesn't fail them. The player's next score retries.
    func adoptNames(from batch: SubmissionBatch, _ answers: [SubmissionAnswer], project: String, isImport: Bool = false)
        async
    {
        guard mayAdoptNames(from: batch, project: project) else { return }
        var wanted: [Profile] = []
        for (submission, answer) in zip(batch.submissions, answers) where !submission.metadata.isEmpty {
            guard case .success(let outcome) = answer.outcome, !outcome.isReplay else { continue }
            if case .refused = outcome.status { continue }
            let user = Array(batch.text(submission.user))
            let metadata = batch.text(submission.metadata).withUnsafeBytes {
                try? JSONValue($0, allowsRepeatedNames: true)
            }
            guard case .string(let name)? = metadata?["name"], !user.contains(0) else { continue }
            wanted.append(Profile(user: user, name: name))
        }
        var current = await nameDirectory.names(of: wanted.map(\.user), in: project)
        let changes = wanted.compactMap { profile -> NameChange? in
            guard profile.name != current[profile.user], let name = try? Nickname(profile.name) else { return nil }
            let former = current.updateValue(name.text, forKey: profile.user)
            return former == name.text ? nil : NameChange(user: profile.user, name: name)
        }
        if changes.isEmpty { return }
        let adopt: @Sendable () async -> [NamingOutcome]? = {
            try? await self.actions.setNames(changes, in: project, from: .metadata)
        }
        // An import has no next score to retry with, so it waits as long as it takes.
        if isImport || changes.count > NamingRequest.countMax {
            _ = await adopt()
        } else {
            _ = await nameDirectory.attempt(in: project, adopt)
        }
    }
}

extension HTTPField.Name {
    /// A header, because older nodes would refuse a query parameter.
    static let laurelNames = Self("Laurel-Names")!
}

extension Inquiry {
    /// Whether the client prefers an error to a page that lacks names.
    var requiresNames: Bool {
        get throws(Problem) {
            guard let value = request.headers.value(of: .laurelNames) else { return false }
            guard value == "required" else {
                throw Problem(.invalidHeader, at: "Laurel-Names", "The only value is 'required'.")
            }
            return true
        }
    }
}

extension JSONWriter {
    /// The members `user` and, if there is one, `name`.
    @inline(__always)
    mutating func player(_ id: [UInt8], named displayName: String?) {
        name("user")
        id.withUnsafeBytes { user($0) }
        if let displayName { member("name", displayName) }
    }
}
