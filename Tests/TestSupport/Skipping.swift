import Testing

/// Ends the test as skipped unless the machine grants it something, such as root or io_uring.
///
/// A missing program is no reason to skip: `make test` installs them all, so the test should fail.
package func skip(unless isGranted: Bool, needs what: String) throws {
    guard !isGranted else { return }
    // Swift Testing reports no reason for a single case of a parameterized test, so `.ci/test` reads this line.
    print("Skipped: needs \(what)")
    try Test.cancel("needs \(what)")
}
