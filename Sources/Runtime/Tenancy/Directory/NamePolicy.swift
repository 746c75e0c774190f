package import ControlPlane
package import NameRules
internal import Synchronization

/// A project's rules for players' names, ready to apply.
package struct NamePolicy: Sendable {
    fileprivate let settings: NameSettings
    fileprivate let state: ProjectState?

    package var isUnique: Bool { settings.isUnique }
    package var isFromMetadata: Bool { settings.isFromMetadata }
    package var hasBlockedWords: Bool { !settings.blockedWords.isEmpty }

    /// Compiled on first use, and again only when the list changes.
    package var blockedWords: BlockedWords {
        guard let state else { return BlockedWords([]) }
        return state.blockedWords.withLock { cached in
            if cached.source != settings.blockedWords {
                cached = (settings.blockedWords, BlockedWords(settings.blockedWords))
            }
            return cached.compiled
        }
    }
}

extension AccessDirectory {
    package func namePolicy(of id: ProjectID) -> NamePolicy {
        let access = project(id)
        return NamePolicy(settings: access?.project.settings.names ?? NameSettings(), state: access?.state)
    }
}

extension Gatekeeper {
    package func namePolicy(of id: ProjectID) -> NamePolicy { directory.namePolicy(of: id) }
}
