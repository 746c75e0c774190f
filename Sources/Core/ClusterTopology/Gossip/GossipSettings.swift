/// Timing and limits of a membership. All nodes of a cluster should have similar values.
package struct GossipSettings: Hashable, Sendable {
    /// How often one other node is probed.
    package var probeInterval: Duration = .milliseconds(500)
    /// If it hasn't answered by then, other nodes are asked to probe it.
    package var probeTimeout: Duration = .milliseconds(200)
    package var indirectProbes = 2

    /// How often a watched node is pinged, and how many pings in a row it must miss to be silent. A pause of half a
    /// second costs five or six.
    package var watchInterval: Duration = .milliseconds(100)
    package var silentPings = 8
    /// Further nodes are left to the probes.
    package var watchesMax = 128
    /// How long a suspect may take to refute. The more nodes confirm independently that it doesn't answer, the closer
    /// to the minimum. From ten nodes on both grow with the decimal logarithm of their number, as does the time that
    /// updates take to spread.
    package var suspicionMin: Duration = .milliseconds(1500)
    package var suspicionMax: Duration = .seconds(4)
    /// How often a suspect is pinged directly before it is declared dead, `probeTimeout` apart. In a large cluster
    /// about `callersMax` random nodes do so each time.
    package var lastCalls = 3
    package var callersMax = 32
    /// Number of confirmations that shorten the time to the minimum.
    package var confirmationsMax = 3
    /// While there are urgent updates, this is how often they are sent, each time to `gossipFanout` random nodes.
    package var gossipInterval: Duration = .milliseconds(200)
    package var gossipFanout = 3
    /// How often an update is passed on, for each digit of the number of nodes plus one.
    package var retransmissions = 8
    /// How often the whole state is compared with another node's, and exchanged if it differs.
    package var syncInterval: Duration = .seconds(15)
    /// How often a dead node or a seed is contacted. Without this, two halves of a cluster would never find each other
    /// again after a long partition.
    package var reunionInterval: Duration = .seconds(5)
    /// The same while no other node is present.
    package var reunionIntervalAlone: Duration = .seconds(1)
    /// How long a dead node is remembered and contacted.
    package var deadKept: Duration = .seconds(86_400)
    /// Least time between two changes of a node's description. Keeps its incarnation, which starts as a time, behind
    /// the clock.
    package var descriptionInterval: Duration = .seconds(1)
    /// If timers are later than this, the process was paused, and others aren't blamed for missing answers.
    package var pauseTolerance: Duration = .milliseconds(100)

    /// Size of a packet before encryption, which adds at most 40 bytes. So datagrams have at most 1400.
    package var packetBytesMax = 1360
    package var membersMax = 4096
    package var piecesMax = 16_384
    /// Limit for concurrent probes on behalf of other nodes.
    package var relaysMax = 128
    /// Limit for the packets of one state, separately for members and pieces.
    package var syncPacketsMax = 96

    /// The additions of Lifeguard and Laurel to SWIM. Simulations switch them off to measure their effect.
    package var usesLocalHealth = true
    package var usesDynamicSuspicion = true
    package var usesBuddies = true
    package var remindsSuspects = true
    package var toleratesPauses = true

    package init() {}

    /// SWIM as originally published.
    package static var plain: GossipSettings {
        var settings = GossipSettings()
        settings.usesLocalHealth = false
        settings.usesDynamicSuspicion = false
        settings.usesBuddies = false
        settings.remindsSuspects = false
        settings.toleratesPauses = false
        settings.lastCalls = 0
        return settings
    }
}
