/// The token in the value of an `Authorization` header; nil unless it has the form `Bearer <token>`.
package func bearerToken(in authorization: String) -> String? {
    let parts = authorization.split(separator: " ", omittingEmptySubsequences: true)
    guard parts.count == 2, parts[0].lowercased() == "bearer" else { return nil }
    return String(parts[1])
}
