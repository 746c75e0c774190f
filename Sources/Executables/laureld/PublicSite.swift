import NodeCalls
import PublicPages
import Tenancy

extension OpenNode {
    /// The pages that everybody may open.
    var site: BoardPages {
        BoardPages(of: service, names: names, clock: SystemClock(), demonstration: demonstration) {
            [directory = control.directory] slug in
            directory.publicBoard(slug)
        }
    }
}
