internal import NIOCore
import NodeCalls
internal import RedisProtocol

// Forwarding of a part whose shard belongs to another node. The remaining commands are sent there, and the replies are
// added as if they had been written here. The first attempt goes to the known owner without a task; if it fails, a task
// retries.
extension ShardBatch {
    /// Sends the remaining commands to the shard's owner if that's known to be another node. Returns false if this node
    /// should try first.
    ///
    /// Precondition: the connection has taken all replies.
    func forwardIfOwnedElsewhere() -> Bool {
        guard let routing = forwarder?.routing else { return false }
        let owner = isChanging ? routing.owner(at: place) : routing.owner(at: place, forReads: rest.count)
        // Stale reads can be served by this node.
        guard ageMax == nil, let owner else { return false }
        return begin(at: owner)
    }

    /// Forwards commands of which none has run here. False if the server is stopping.
    func forward(after error: ServiceError) -> Bool {
        if case .moved(let owner?) = error, begin(at: owner) { return true }
        return startTask(after: error)
    }

    /// Leaves it to the route whether the commands may be sent again after a failed attempt.
    func retry(after error: ServiceError, from owner: UInt64?) {
        if startTask(after: error, from: owner) { return }
        fail(error)
        end()
    }

    /// Sends the remaining commands to the owner, or ends the round if there are none.
    /// False if it takes a task: nothing was sent then.
    private func begin(at owner: UInt64) -> Bool {
        while !isDone, isNextAnswered { addAnswered() }
        guard !isDone, roundIsOpen else {
            end()
            return true
        }
        guard let forwarder else { return false }
        let commands = nextCommands()
        return forwarder.begin(.commands, commands.request, count: commands.count, at: owner) { [self] result in
            switch result {
            case .success(let replies):
                add(replies, replies.ends.indices)
                if !begin(at: owner) { retry(after: .moved(to: owner), from: nil) }
            case .failure(let error): retry(after: error, from: owner)
            }
        }
    }

    private func startTask(after error: ServiceError, from owner: UInt64? = nil) -> Bool {
        guard let forwarder else { return false }
        return forwarder.background.run { [self] in
            await forward(forwarder, after: error, from: owner)
            end()
        }
    }

    private func forward(_ forwarder: CommandForwarder, after error: ServiceError, from owner: UInt64?) async {
        var first: (error: ServiceError, owner: UInt64?)? = (error, owner)
        while !isDone, roundIsOpen {
            if isNextAnswered {
                addAnswered()
                continue
            }
            do throws(ServiceError) {
                let replies = try await forwarder.forward(
                    nextCommands(), at: place, after: first?.error, from: first?.owner)
                add(replies, replies.ends.indices)
                // For the next commands, this node is asked first.
                first = nil
            } catch {
                fail(error)
            }
        }
    }

    /// As many of the remaining commands as fit in a request. Precondition: the next has no reply yet.
    private func nextCommands() -> ForwardedCommands {
        var writer = ReplyWriter()
        writer.buffer.reserveCapacity(min(64 * rest.count, ForwardedCommands.byteCountMax))
        var count = 0
        var isRepeatable = true
        batch.withContents { bytes, contents in
            // Commands that are adjacent in the buffer are copied in one piece.
            var piece = 0..<0
            for command in rest {
                if command.kind == .answered || ForwardedCommands.isEnough(count, writer) { break }
                count += 1
                if command.kind == .prepared ? preparedCommand(command).isWrite : command.isDirectWrite {
                    isRepeatable = false
                }
                if command.isDirect, let range = contents.wholeRange(of: Int(command.index), in: bytes) {
                    if range.lowerBound == piece.upperBound, piece.count < ForwardedCommands.byteCountMax / 2 {
                        piece = piece.lowerBound..<range.upperBound
                        continue
                    }
                    writer.buffer.writeBytes(UnsafeRawBufferPointer(rebasing: bytes[piece]))
                    piece = range
                    continue
                }
                writer.buffer.writeBytes(UnsafeRawBufferPointer(rebasing: bytes[piece]))
                piece = 0..<0
                if command.isDirect {
                    writer.command(contents[Int(command.index)], in: bytes)
                } else {
                    writer.array(preparedCommand(command).arguments)
                }
            }
            writer.buffer.writeBytes(UnsafeRawBufferPointer(rebasing: bytes[piece]))
        }
        return ForwardedCommands(
            request: CommandsRequest(project: project, version: version, writer), count: count,
            isRepeatable: isRepeatable)
    }
}
