/// The p99 of each minute of a run, which shows stalls that the p99 of the whole run hides.
struct MinuteLatencies {
    private var ended: [Double] = []
    private var current = LatencyHistogram()

    /// In microseconds. Zero for a minute without responses.
    var p99s: [Double] { ended + [current.percentile(99)] }

    /// - Parameter second: when the response arrived, counted from the start
    mutating func record(_ nanoseconds: Int64, at second: Int) {
        while ended.count < second / 60 {
            ended.append(current.percentile(99))
            current.reset()
        }
        current.record(nanoseconds)
    }
}
