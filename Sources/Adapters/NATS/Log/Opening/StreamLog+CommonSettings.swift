internal import Formats
internal import Logging

extension StreamLog {
    /// One of the common settings that a group's stream was created with.
    ///
    /// Nil if the stream doesn't exist, or NATS doesn't respond within seconds. Opening the log reports both.
    package static func commonSetting(_ name: String, of options: StreamLogOptions) async -> Int? {
        let connection = NATSConnection(options.client, logger: Logger(label: "") { _ in SwiftLogNoOpLogHandler() })
        let request = Request(subject: JetStreamAPI.info + options.group.stream, timeout: .seconds(2))
        var value: Int?
        if await within(ContinuousClock.now + .seconds(3), { await connection.ready() }) != nil,
            case .reply(let message) = await connection.request(request),
            case .string(let text)? = JetStreamAPI.configuration(in: message.payload)?["metadata"]?[name]
        {
            value = Int(text)
        }
        await connection.close()
        return value
    }
}
