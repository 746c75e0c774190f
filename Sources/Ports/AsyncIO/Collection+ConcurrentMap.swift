extension Collection where Element: Sendable {
    /// Transforms each element in a child task of its own, and returns the values in the order of the elements.
    ///
    /// The first error cancels the other tasks, and is thrown after they have ended.
    package func concurrentMap<Value: Sendable, Failure: Error>(
        _ transform: @escaping @Sendable (Element) async throws(Failure) -> Value
    ) async throws(Failure) -> [Value] {
        let outcome = await withTaskGroup(of: Indexed<Result<Value, Failure>>.self) {
            group -> Result<[Value], Failure> in
            for (index, element) in enumerated() {
                group.addTask {
                    let result = await attempt(transform, on: element)
                    return Indexed(index: index, value: result)
                }
            }
            var values = [Value?](repeating: nil, count: count)
            for await finished in group {
                switch finished.value {
                case .success(let value): values[finished.index] = value
                case .failure(let error):
                    group.cancelAll()
                    return .failure(error)
                }
            }
            return .success(values.compactMap { $0 })
        }
        return try outcome.get()
    }

    /// Runs `work` for up to `width` elements at once, and returns the values in any order.
    @discardableResult
    package func inParallel<Value: Sendable>(_ width: Int, _ work: @escaping @Sendable (Element) async throws -> Value)
        async throws -> [Value]
    {
        try await withThrowingTaskGroup(of: Value.self) { group in
            var values: [Value] = []
            for (index, element) in enumerated() {
                if index >= width, let value = try await group.next() { values.append(value) }
                try Task.checkCancellation()
                group.addTask { try await work(element) }
            }
            while let value = try await group.next() { values.append(value) }
            return values
        }
    }

    /// Like `concurrentMap`, but an error cancels nothing: each element has its own result.
    package func concurrentResults<Value: Sendable, Failure: Error>(
        _ transform: @escaping @Sendable (Element) async throws(Failure) -> Value
    ) async -> [Result<Value, Failure>] {
        await concurrentMap { await attempt(transform, on: $0) }
    }
}

/// Not a tuple: the optimiser of Swift 6.3 can lose the elements of a tuple that come before an `await`.
private struct Indexed<Value: Sendable>: Sendable {
    let index: Int
    let value: Value
}

private func attempt<Element, Value, Failure: Error>(
    _ transform: (Element) async throws(Failure) -> Value, on element: Element
) async -> Result<Value, Failure> {
    do throws(Failure) {
        let value = try await transform(element)
        return .success(value)
    } catch {
        return .failure(error)
    }
}
