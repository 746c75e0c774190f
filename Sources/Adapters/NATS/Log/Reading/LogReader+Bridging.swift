internal import Leaderboards

// NATS has no pre-vote. While the route between the leader and a replica is cut, these two depose each other every few
// seconds, until the third server happens to win. Handing it the lead before the first election spares all of them.
extension LogReader {
    /// From two missed heartbeats until the replica's election is certain to have begun.
    private static let bridgedSilence: Range<Duration> = .seconds(2) ..< .seconds(9)

    /// Returns at once.
    func bridgeBrokenRoute(of cluster: JetStreamAPI.StreamInfo.Cluster, by connection: NATSConnection) {
        guard let peers = cluster.replicas?.sorted(by: { $0.active ?? 0 < $1.active ?? 0 }), peers.count == 2,
            let near = peers[0].active, near > 0, .nanoseconds(near) < Self.bridgedSilence.lowerBound,
            Self.bridgedSilence.contains(.nanoseconds(peers[1].active ?? 0)), replicas.beginBridging()
        else { return }
        let (middle, far) = (peers[0].name, peers[1].name)
        Task {
            // A dead server deposes nobody.
            let probe = Request(subject: group.probeSubject, timeout: .milliseconds(500))
            guard await replicas.connection(to: far)?.request(probe) == .noResponders else { return }
            // If another node was faster, the preferred server refuses.
            let payload = JetStreamAPI.encode(["placement": ["preferred": middle]])
            _ = await connection.request(Request(subject: JetStreamAPI.stepDown + group.stream, payload: payload))
        }
    }
}
