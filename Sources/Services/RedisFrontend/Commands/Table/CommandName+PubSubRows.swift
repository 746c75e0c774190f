internal import ControlPlane

// Rows of the Pub/Sub commands.
extension CommandName {
    /// Nil for any other command.
    var pubSubRow: Row? {
        let flags: CommandFlags = [.pubSub, .loading, .stale]
        let listening = flags.union(.noScript)
        switch self {
        case .subscribe: return Row(-2, listening, "2.0.0", "Subscribes to channels", scopes: .read)
        case .psubscribe:
            return Row(-2, listening, "2.0.0", "Subscribes to channels that match patterns", scopes: .read)
        case .unsubscribe: return Row(-1, listening, "2.0.0", "Unsubscribes from channels")
        case .punsubscribe: return Row(-1, listening, "2.0.0", "Unsubscribes from patterns")
        case .publish: return Row(3, flags.union(.fast), "2.0.0", "Sends a message to a channel", scopes: .write)
        case .pubsub:
            return Row(
                -2, [], "2.8.0", "Commands about subscriptions", scopes: .read,
                subcommands: [
                    "channels": Row(-2, flags, "2.8.0", "Returns the channels that have subscribers", scopes: .read),
                    "help": Row(2, [.loading, .stale], "6.2.0", "Lists the subcommands", scopes: .read),
                    "numpat": Row(2, flags, "2.8.0", "Returns the number of subscribed patterns", scopes: .read),
                    "numsub": Row(-2, flags, "2.8.0", "Returns the number of subscribers of channels", scopes: .read),
                ])
        default: return nil
        }
    }
}
