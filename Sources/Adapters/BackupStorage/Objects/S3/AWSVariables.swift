import Admission
import Foundation
import StoragePorts

/// The environment variables and shared files that AWS's own tools read. An empty variable counts as unset.
struct AWSVariables: Sendable {
    private let values: [String: String]

    init(_ environment: [String: String]) { values = environment.filter { !$0.value.isEmpty } }

    subscript(name: String) -> String? { values[name] }

    var profile: String { self["AWS_PROFILE"] ?? "default" }

    func region() throws(ObjectStoreError) -> String {
        var named = self["AWS_REGION"] ?? self["AWS_DEFAULT_REGION"]
        if named == nil { named = try profileConfig()["region"] }
        let region = named ?? "us-east-1"
        guard region.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }) else {
            throw .refused("AWS_REGION must be a name such as eu-west-1")
        }
        return region
    }

    /// - Parameter service: `s3` or `sts`
    func endpoint(of service: String) throws(ObjectStoreError) -> WebAddress {
        let region = try self.region()
        let domain = region.hasPrefix("cn-") ? "amazonaws.com.cn" : "amazonaws.com"
        let (name, url) = try customEndpoint(of: service) ?? ("the endpoint", "https://\(service).\(region).\(domain)")
        guard let address = WebAddress(url), !address.path.contains("?") else {
            throw .refused("\(name) must be a URL such as https://s3.example.com, without a user or a query")
        }
        return address
    }

    /// `path`, `virtual` or `auto`, unless it is mistyped.
    func addressingStyle() throws(ObjectStoreError) -> String {
        if let style = self["AWS_S3_ADDRESSING_STYLE"] { return style }
        return try profileConfig()["s3.addressing_style"] ?? "auto"
    }

    /// In the order of AWS's "Service-specific endpoints".
    private func customEndpoint(of service: String) throws(ObjectStoreError) -> (name: String, url: String)? {
        for name in ["AWS_ENDPOINT_URL_\(service.uppercased())", "AWS_ENDPOINT_URL"] {
            if let url = self[name] { return (name, url) }
        }
        let values = try profileConfig()
        let isIgnored = self["AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"] ?? values["ignore_configured_endpoint_urls"]
        if isIgnored?.lowercased() == "true" { return nil }
        var url = values["endpoint_url"]
        if let name = values["services"] {
            let services = try config("services \(name)")
            guard !services.isEmpty else { throw .refused("the AWS config file has no section [services \(name)]") }
            url = services["\(service).endpoint_url"] ?? url
        }
        return url.map { ("endpoint_url in the AWS config file", $0) }
    }

    private func profileConfig() throws(ObjectStoreError) -> [String: String] {
        try config(profile == "default" ? profile : "profile \(profile)")
    }

    private func config(_ section: String) throws(ObjectStoreError) -> [String: String] {
        guard let path = sharedFile("config", variable: "AWS_CONFIG_FILE") else { return [:] }
        // The variables may say all that is needed.
        let hasRegion = self["AWS_REGION"] != nil || self["AWS_DEFAULT_REGION"] != nil
        if hasRegion, !FileManager.default.isReadableFile(atPath: path) { return [:] }
        return try Self.section(section, of: path)
    }

    /// The file that the variable names, or else the one in `~/.aws` if it is readable.
    func sharedFile(_ name: String, variable: String) -> String? {
        if let path = self[variable] { return path }
        guard let home = self["HOME"] else { return nil }
        let path = "\(home)/.aws/\(name)"
        return FileManager.default.isReadableFile(atPath: path) ? path : nil
    }

    /// The values in one section of an INI file. Those indented below `s3 =` get keys such as `s3.endpoint_url`.
    static func section(_ name: String, of path: String) throws(ObjectStoreError) -> [String: String] {
        var values: [String: String] = [:]
        var isInside = false
        var parent: (key: String, indent: Int)?
        for untrimmed in try text(of: path).split(whereSeparator: \.isNewline) {
            let line = untrimmed.trimmingCharacters(in: .whitespaces)
            if line.hasPrefix("[") { isInside = line.hasPrefix("[\(name)]") }
            let parts = line.split(separator: "=", maxSplits: 1).map { $0.trimmingCharacters(in: .whitespaces) }
            guard isInside, !line.hasPrefix("#"), !line.hasPrefix(";"), var key = parts.first?.lowercased() else {
                continue
            }
            let indent = untrimmed.prefix(while: \.isWhitespace).count
            if let outer = parent, indent > outer.indent {
                key = "\(outer.key).\(key)"
            } else {
                parent = parts.count == 1 && line.hasSuffix("=") ? (key, indent) : nil
            }
            if parts.count == 2 { values[key] = parts[1] }
        }
        return values
    }

    static func text(of path: String) throws(ObjectStoreError) -> String {
        guard let bytes = try ObjectFiles.read(path) else { throw .refused("\(path) doesn't exist") }
        return String(decoding: bytes, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
