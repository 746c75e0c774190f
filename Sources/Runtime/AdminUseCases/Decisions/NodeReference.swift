import ClusterTopology
import Formats
import NodeCalls
package import UseCases

/// A node in a request: its number or its name.
package struct NodeReference: Hashable, Sendable {
    package let text: String

    package static let rule = "Expected the number or the name of a node, as in the list of nodes."

    /// Nil if no node can have such a name.
    package init?(_ text: String) {
        let isName = text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) }
        guard isName, 1...64 ~= text.utf8.count else { return nil }
        self.text = text
    }
}

extension ClusterState {
    /// The number of the node. A known node's number takes precedence over a name with the same digits.
    package func number(of reference: NodeReference) throws(AdminProblem) -> UInt64 {
        let number = UInt64(reference.text)
        if let number, nodes.contains(where: { $0.member.id.number == number }) { return number }
        let found = nodes.filter { $0.member.name == reference.text }
        // A replaced node stays in the list for a while, and its successor has the same name.
        let present = found.filter(\.member.isPresent)
        let meant = present.isEmpty ? found : present
        if meant.count == 1 { return meant[0].member.id.number }
        if let number { return number }
        guard meant.isEmpty else {
            let numbers = meant.map { "\($0.member.id)" }.joined(separator: ", ")
            throw AdminProblem(
                .notPossible,
                "\(meant.count) nodes have the name \(reference.text). Use the number: \(numbers).")
        }
        throw AdminProblem(.unknownNode, "There is no node \(reference.text).")
    }
}
