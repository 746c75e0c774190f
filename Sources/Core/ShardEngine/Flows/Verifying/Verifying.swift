/// Takes a run from its start to its verdict (docs/internals/runs.md).
///
/// 1. `start` issues a ticket, which fixes the run's level, its build and, with a season seed, its seasons.
/// 2. `receive` gets a run that has passed a score's checks. Its `RunForecast` says whether it needs a verdict first, is
///    entered unverified, or changes nothing.
/// 3. `decide` enters a run that has waited, confirms one that was entered, or takes that out again.
/// 4. `reopen` takes a rejection or an expiry back.
///
/// In between, `VerifiedRuns` keeps the run, asks for verdicts on entries that have moved up, and holds their prizes.
package struct Verifying {
    let shard: Shard
}

extension Shard {
    package var verifying: Verifying { Verifying(shard: self) }
}
