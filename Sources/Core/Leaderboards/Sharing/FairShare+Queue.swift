extension FairShare {
    /// A queue in which owners take turns. When it is full, the heaviest owner loses their newest element.
    ///
    /// Invariant: `turns` has exactly the owners who wait, in the order in which they are served.
    package struct Queue<Element: Sendable>: Sendable {
        private var elements: Table<Int, Element>
        private var turns = FairShare<Bool>.Table<Owner, Owner>(capacity: .max)
        private var lastNumber = 0

        package init(capacity: Int) { elements = Table(capacity: capacity) }

        package var count: Int { elements.count }
        package var isEmpty: Bool { count == 0 }
        package var share: FairShare { elements.share }

        /// Returns the element for which there is no room: this one, or one of a heavier owner.
        package mutating func append(_ element: Element, for owner: Owner) -> Element? {
            var refused: Element?
            if share.free <= 0 {
                guard let victim = share.victim(of: owner), let newest = elements.newestKey(of: victim) else {
                    return element
                }
                refused = elements.remove(newest)
            }
            lastNumber += 1
            elements.set(element, for: lastNumber, owner: owner)
            if turns[owner] == nil { turns.set(owner, for: owner, owner: true) }
            return refused
        }

        /// Removes the oldest element of the next owner who is ready. The others keep their places.
        package mutating func next(
            where isReady: (Owner) -> Bool = { _ in true }
        ) -> (owner: Owner, element: Element)? {
            guard let owner = turns.firstKey(of: true, where: isReady), let oldest = elements.oldestKey(of: owner),
                let element = elements.remove(oldest)
            else { return nil }
            endTurn(of: owner)
            return (owner, element)
        }

        /// Lets all others go before the owner.
        package mutating func endTurn(of owner: Owner) {
            if share[owner] == 0 { turns.remove(owner) } else { turns.set(owner, for: owner, owner: true) }
        }

        /// Returns the removed elements.
        @discardableResult
        package mutating func removeAll(where isRemoved: (Element) -> Bool) -> [Element] {
            let removed = elements.removeAll { isRemoved($1) }
            turns.removeAll { [share] owner, _ in share[owner] == 0 }
            return removed
        }
    }
}
