package import Formats
import Leaderboards
package import ShardModel

extension JSONWriter {
    package mutating func members(of adjustment: Adjustment) {
        member("id", adjustment.idText)
        member("user", EventDocument.text(of: adjustment.user))
        name("points")
        double(Thousandths.value(adjustment.points).double)
        member("by", adjustment.isOfSum ? "sum" : "points")
        member("reason", adjustment.reason)
        member("at", adjustment.at)
    }
}
