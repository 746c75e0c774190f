import Logging
import Telemetry
import Testing

@Suite("Faults that code raises")
struct RaisedFaultTests {
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    @Test func `A subject has its latest fault until it is cleared`() async {
        let faults = ["It is full.", "It is gone."].map { Fault(.mail, $0, advice: "Look.") }
        for fault in faults { logger.raise(fault, of: "the mailbox") }
        #expect(await HealthChecks().faults().filter(faults.contains) == [faults[1]])
        RaisedFaults.clear("the mailbox")
        #expect(!RaisedFaults.current.contains(faults[1]))
    }

    @Test func `A fault with a lifetime ends by itself`() {
        let (past, lasting) = (Fault(.jobs, "It was.", advice: ""), Fault(.jobs, "It is.", advice: ""))
        logger.raise(past, for: .seconds(-1))
        logger.raise(lasting, for: .seconds(3600))
        #expect(RaisedFaults.current.filter([past, lasting].contains) == [lasting])
    }
}
