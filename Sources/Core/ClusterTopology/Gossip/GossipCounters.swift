/// Counts of what a membership has sent, received and detected.
package struct GossipCounters: Hashable, Sendable {
    /// Received packets that were dropped because they can't be decoded.
    package var packetsRefused = 0
    package var packetsSent = 0
    package var bytesSent = 0
    package var probesFailed = 0
    /// Probes for other nodes that were refused because too many were under way.
    package var relaysRefused = 0
    /// How often this node refuted that it is suspect or dead.
    package var refutations = 0
    /// How often the process was paused.
    package var pauses = 0
    /// Members and pieces refused for lack of room.
    package var membersRefused = 0
    package var piecesRefused = 0

    package init() {}
}
