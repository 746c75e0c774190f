internal import CThreads

/// Names a request while the node works on it, for the report of a crash or a stuck thread.
///
/// The texts end up in the log, so they are patterns and IDs, never anything from a query, a header or an argument.
/// On hot paths, the object belongs to whatever is reused, and serves one request after another without allocating.
///
/// Sendable because only the request's current holder accesses it.
package final class RequestInFlight: @unchecked Sendable {
    /// For requests that are served by one task.
    @TaskLocal package static var current: RequestInFlight?

    private let entry = laurel_request_acquire()
    /// Whose IDs the entry has. It is retained so that no other object gets its address.
    private var identified: AnyObject?

    package init() {}

    deinit { laurel_request_release(entry) }

    /// - Parameter route: all that is known before the route is found
    package func begin(_ route: StaticString) { laurel_request_begin(entry, route.utf8Start, route.utf8CodeUnitCount) }

    package func end() { laurel_request_end(entry) }

    package func set(route: UnsafeRawBufferPointer) { laurel_request_set_route(entry, route.baseAddress, route.count) }

    package func set(route: String) { route.withRawBytes { set(route: $0) } }

    /// Appends a Redis command to the route. It must be a known one: a client may send a password in its place.
    package func add(command: UnsafeRawBufferPointer) {
        laurel_request_add_command(entry, command.baseAddress, command.count)
    }

    package func add(command: String) { command.withRawBytes { add(command: $0) } }

    package func set(project: String) {
        project.withRawBytes { laurel_request_set_project(entry, $0.baseAddress, $0.count) }
    }

    /// - Parameter role: what the ID is of, such as `key`
    package func set(_ role: StaticString, id: UnsafeRawBufferPointer) {
        laurel_request_set_caller(entry, role.utf8Start, id.baseAddress, id.count)
        laurel_request_show_caller(entry)
    }

    package func set(_ role: StaticString, id: String) { id.withRawBytes { set(role, id: $0) } }

    /// Calls `setIDs` unless the previous request had the same caller.
    package func identify(_ caller: AnyObject, setIDs: () -> Void) {
        guard caller !== identified else { return laurel_request_show_caller(entry) }
        identified = caller
        setIDs()
    }

    /// Notes that this thread works on the request.
    package func touch() { laurel_request_touch(entry) }

    /// Notes that the current task does.
    package func adoptTask() { laurel_request_adopt_task(entry) }
}

/// Names the project for which this thread runs a shard's step or a script. Its request may be on another node.
package enum StepInFlight {
    package static func begin(project: String) {
        project.withRawBytes { laurel_step_set_project($0.baseAddress, $0.count) }
    }

    package static func end() { laurel_step_set_project(nil, 0) }
}

extension String {
    fileprivate func withRawBytes(_ body: (UnsafeRawBufferPointer) -> Void) {
        var text = self
        text.withUTF8 { body(UnsafeRawBufferPointer($0)) }
    }
}
