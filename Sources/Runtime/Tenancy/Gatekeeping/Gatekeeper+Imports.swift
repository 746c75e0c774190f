package import ControlPlane

extension Gatekeeper {
    /// Counts a batch of scores that a member imports, without a key, against the project's limits. Nil if it may enter.
    package func admitImport(byteCount: Int, into id: ProjectID) -> Denial? {
        guard let project = directory.project(id) else { return .unavailable }
        if let denial = project.denial ?? countInMonth(project, 1, clock.now()) { return denial }
        let ration = project.state.scoreRation
        return !ration.isLimited || ration.take(byteCount, for: nil) ? nil : .unavailable
    }
}
