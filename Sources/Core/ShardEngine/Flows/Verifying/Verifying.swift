/// Takes a run from its arrival to its verdict (docs/internals/runs.md).
///
/// 1. `receive` gets a run that has passed a score's checks. Its `RunForecast` says whether it needs a verdict first, is
///    entered unverified, or changes nothing.
/// 2. `decide` enters a run that has waited, confirms one that was entered, or takes that out again.
///
/// In between, `VerifiedRuns` keeps the run, asks for verdicts on entries that have moved up, and holds their prizes.
package struct Verifying {
    let shard: Shard
}

extension Shard {
    package var verifying: Verifying { Verifying(shard: self) }
}
