internal import CPostgres

/// Reads a database's URL with libpq, so that it means what it means to `psql`.
enum PostgresURL {
    /// The parameters that the URL gives, by libpq's names.
    ///
    /// - Throws: what is wrong, but not in libpq's words, which may quote the password
    static func parameters(of url: String) throws(PostgresURLError) -> [String: String] {
        let isURL = url.hasPrefix("postgres://") || url.hasPrefix("postgresql://")
        if isURL, var parameters = escaped(url).flatMap(parse) {
            // Several hosts without ports use the default one, which `PGPORT` may set.
            if parameters["port"]?.allSatisfy({ $0 == "," }) == true { parameters["port"] = nil }
            return parameters
        }
        for match in url.matches(of: /[?&]([A-Za-z_]+)=[^&]*/) where isURL && !isForOthers(match.0.dropFirst()) {
            // It may be a piece of a password that wasn't escaped.
            if url[match.range.lowerBound...].contains("@") || url[..<match.range.lowerBound].contains("password=") {
                break
            }
            if parse("\(match.1)=0") == nil, parse("postgres://?" + match.0.dropFirst()) == nil {
                throw PostgresURLError("has the unknown option '\(match.1)'")
            }
        }
        throw PostgresURLError("is not of the form postgres://user:password@host:port/database")
    }

    /// Options that providers add for their pooler or for Prisma, and that change nothing for Laurel.
    private static func isForOthers(_ option: Substring) -> Bool {
        option.hasPrefix("supa=") || option == "pgbouncer=true" || option == "schema=public"
    }

    private static func parse(_ text: String) -> [String: String]? {
        guard let options = unsafe PQconninfoParse(text, nil) else { return nil }
        defer { unsafe PQconninfoFree(options) }
        var parameters: [String: String] = [:]
        var next = unsafe options
        while let keyword = unsafe next.pointee.keyword {
            if let value = unsafe next.pointee.val {
                parameters[unsafe String(cString: keyword)] = unsafe String(cString: value)
            }
            unsafe next += 1
        }
        return parameters
    }

    /// Escapes what Laurel accepts and libpq would misread or refuse: `@` in a password, the `%` before an IPv6 zone, `=`
    /// in an option's value, and options that are empty or have no value. Nil without a path.
    private static func escaped(_ url: String) -> String? {
        guard let parts = url.wholeMatch(of: /(\w+:\/\/)(?:([^\/?]*)@)?([^\/?]*)(\/[^?]*)(?:\?(.*))?/) else {
            return nil
        }
        let user = parts.2.map { $0.replacing("@", with: "%40") + "@" } ?? ""
        let hosts = parts.3.replacing(/(\[[^\]%]*)%(?:25)?/) { $0.1 + "%25" }
        let options = (parts.5 ?? "").split(separator: "&").filter { !isForOthers($0) }.map { option -> String in
            let name = option.prefix { $0 != "=" }
            return "\(name)=\(option.dropFirst(name.count + 1).replacing("=", with: "%3D"))"
        }
        return "\(parts.1)\(user)\(hosts)\(parts.4)?\(options.joined(separator: "&"))"
    }
}

package struct PostgresURLError: Error, Hashable, CustomStringConvertible {
    package let description: String

    init(_ problem: String) { description = "the database's URL \(problem)" }
}
