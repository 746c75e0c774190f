import Randomness
import Synchronization

/// Chooses which requests are traced, and keeps their spans until they are exported.
package final class Tracer: Sendable {
    package struct Sampling: Hashable, Sendable {
        /// The part of all requests, from 0 to 1.
        package var ratio: Double
        /// Whether a request's `traceparent` decides, if it has one.
        package var followsParent = true
        /// Requests that take longer get a span afterwards, as those that fail do.
        package var slowSeconds: Double

        package init(ratio: Double, slowSeconds: Double) {
            self.ratio = ratio
            self.slowSeconds = slowSeconds
        }

        /// Whether a request is traced, unless too many are.
        package func selects(parent: TraceContext?, seed: UInt64) -> Bool {
            if followsParent, let parent { return parent.isSampled }
            var generator = SplitMix64(seed: seed)
            return Double(generator.next() >> 11) < ratio * 0x1p53
        }
    }

    /// Of sampled requests, and as many of slow or failed ones. Any client can ask to be traced.
    static let tracesPerSecondMax = 50

    // `AtomicLazyReference` isn't specialised, and looks up type metadata on each load.
    private static let installed = Atomic<Unmanaged<Tracer>?>(nil)

    /// Nil unless traces are exported.
    package static var shared: Tracer? { installed.load(ordering: .acquiring)?.takeUnretainedValue() }
    package func install() { Self.installed.store(.passRetained(self), ordering: .releasing) }

    /// The span within which a task works. Nil if it isn't traced.
    @TaskLocal package static var current: TraceContext?

    package let sampling: Sampling
    package let spans = SignalQueue<TraceSpan>(.traces)
    package let operations = TracedOperations()
    private let seed = Atomic(UInt64.random(in: .min ... .max))
    private let counts = Mutex((second: UInt64(0), sampled: 0, noticed: 0))

    package init(_ sampling: Sampling) { self.sampling = sampling }

    /// The context of a request's span. Nil if it isn't sampled.
    /// - Parameter seed: differs between requests, and spares threads a shared generator
    package func sample(
        parent: TraceContext?, seed: UInt64? = nil, at now: @autoclosure () -> UInt64 = Stopwatch.now
    ) -> TraceContext? {
        guard sampling.selects(parent: parent, seed: seed ?? random()),
            count(isSampled: true, at: now()) <= Self.tracesPerSecondMax
        else { return nil }
        return context(in: parent)
    }

    /// The same for a request that turned out slow or failed, and whether it is the first in this second.
    package func notice(parent: TraceContext?) -> (context: TraceContext, isFirst: Bool)? {
        let count = count(isSampled: false, at: Stopwatch.now)
        return count <= Self.tracesPerSecondMax ? (context(in: parent), count == 1) : nil
    }

    private func count(isSampled: Bool, at now: UInt64) -> Int {
        counts.withLock { counts in
            if counts.second != now / 1_000_000_000 { counts = (now / 1_000_000_000, 0, 0) }
            if isSampled { counts.sampled += 1 } else { counts.noticed += 1 }
            return isSampled ? counts.sampled : counts.noticed
        }
    }

    fileprivate func context(in parent: TraceContext?) -> TraceContext {
        TraceContext(
            trace: parent?.trace ?? UInt128(random()) << 64 | UInt128(random()), span: max(1, random()), isSampled: true
        )
    }

    private func random() -> UInt64 {
        var generator = SplitMix64(seed: seed.wrappingAdd(0x9E37_79B9_7F4A_7C15, ordering: .relaxed).newValue)
        return generator.next()
    }
}

extension TraceSpan {
    /// Nil unless there is a span to begin it in, and traces are exported.
    package static func begin(
        _ name: @autoclosure () -> String, _ kind: Kind, in parent: TraceContext? = Tracer.current
    ) -> TraceSpan? {
        guard let parent, let tracer = Tracer.shared else { return nil }
        return TraceSpan(name(), kind, tracer.context(in: parent), parent: parent.span, start: Stopwatch.now)
    }

    package func finish(_ attributes: [Attribute] = [], hasFailed: Bool = false) {
        var span = self
        (span.end, span.attributes, span.hasFailed) = (max(start, Stopwatch.now), attributes, hasFailed)
        Tracer.shared?.spans.add(span)
    }
}
