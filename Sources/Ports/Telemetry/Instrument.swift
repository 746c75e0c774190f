import Glibc
import Synchronization

/// Adds up a metric where it happens. Threads write to different stripes, which are summed when somebody asks.
///
/// Callers number their series, so that attributes are made only once. Nothing of a client may be in that number but
/// what has few values.
package final class Instrument: Sendable {
    /// One series in one stripe. A hot path keeps it, and then touches nothing that other threads use.
    package final class Series: Sendable {
        fileprivate let point: Mutex<MetricFamily.Point>

        fileprivate init(_ point: MetricFamily.Point) { self.point = Mutex(point) }

        /// - Parameter value: for a histogram, seconds
        package func add(_ value: Double) {
            point.withLock { point in
                point.value += value
                if point.buckets.isEmpty { return }
                point.buckets[Metric.bounds.firstIndex { value <= $0 } ?? Metric.bounds.count] += 1
            }
        }
    }

    private final class Stripe: Sendable {
        let series = Mutex<[Int: Series]>([:])
    }

    private let metric: Metric
    private let stripes = (0..<64).map { _ in Stripe() }

    private static let isOn = Atomic(false)

    /// Until then nothing is measured.
    package static func turnOn() { isOn.store(true, ordering: .relaxed) }
    package static var areOn: Bool { isOn.load(ordering: .relaxed) }

    init(_ metric: Metric) { self.metric = metric }

    package func add(_ value: Double, to number: Int = 0, _ attributes: @autoclosure () -> [Attribute] = []) {
        if Self.areOn { series(number, attributes()).add(value) }
    }

    /// From the caller's stripe, but any thread may use it.
    package func series(_ number: Int, _ attributes: @autoclosure () -> [Attribute]) -> Series {
        // The highest six bits of a multiplicative hash.
        stripes[Int((UInt64(pthread_self()) &* 0x9E37_79B9_7F4A_7C15) >> 58)].series.withLock { all in
            if let known = all[number] { return known }
            let new = Series(empty(attributes()))
            all[number] = new
            return new
        }
    }

    package var family: MetricFamily {
        var sums: [Int: MetricFamily.Point] = [:]
        for stripe in stripes {
            let series = stripe.series.withLock { $0 }
            sums.merge(series.mapValues { $0.point.withLock { $0 } }) { sum, other in
                var sum = sum
                sum.value += other.value
                sum.buckets = zip(sum.buckets, other.buckets).map { $0 + $1 }
                return sum
            }
        }
        return MetricFamily(metric, sums.sorted { $0.key < $1.key }.map(\.value))
    }

    private func empty(_ attributes: [Attribute]) -> MetricFamily.Point {
        var point = MetricFamily.Point(0, attributes)
        if metric.kind == .histogram { point.buckets = Array(repeating: 0, count: Metric.bounds.count + 1) }
        return point
    }
}

/// Measures a duration for an instrument. Nil while instruments are off, so the clock isn't read.
package struct Stopwatch: Sendable {
    package let start: UInt64

    package init?() {
        guard Instrument.areOn else { return nil }
        start = Self.uptime
    }

    package var seconds: Double { Double(Self.uptime - start) / 1e9 }

    static var uptime: UInt64 { nanoseconds(CLOCK_MONOTONIC) }

    /// Nanoseconds since 1970.
    package static var now: UInt64 { nanoseconds(CLOCK_REALTIME) }

    private static func nanoseconds(_ clock: clockid_t) -> UInt64 {
        var time = timespec()
        clock_gettime(clock, &time)
        return UInt64(clamping: time.tv_sec * 1_000_000_000 + time.tv_nsec)
    }
}
