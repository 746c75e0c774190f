/// The manual's files, gzipped and in base64url, by their path in the repository.
///
/// The build plugin in `docs/site` writes `generatedFiles`. This module has nothing else, and its interface never
/// changes, so editing a page recompiles no other module.
package func encodedManualFiles() -> [String: String] { generatedFiles() }
