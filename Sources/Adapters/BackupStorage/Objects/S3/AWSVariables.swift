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
        if named == nil, let path = sharedFile("config", variable: "AWS_CONFIG_FILE") {
            named = try Self.section(profile == "default" ? profile : "profile \(profile)", of: path)["region"]
        }
        let region = named ?? "us-east-1"
        guard region.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }) else {
            throw .refused("AWS_REGION must be a name such as eu-west-1")
        }
        return region
    }

    /// - Parameter service: `s3` or `sts`
    func endpoint(of service: String) throws(ObjectStoreError) -> WebAddress {
        let region = try self.region()
        let specific = "AWS_ENDPOINT_URL_\(service.uppercased())"
        let name = self[specific] == nil ? "AWS_ENDPOINT_URL" : specific
        let domain = region.hasPrefix("cn-") ? "amazonaws.com.cn" : "amazonaws.com"
        guard let address = WebAddress(self[name] ?? "https://\(service).\(region).\(domain)"),
            !address.path.contains("?")
        else { throw .refused("\(name) must be a URL such as https://s3.example.com, without a user or a query") }
        return address
    }

    /// The file that the variable names, or else the one in `~/.aws` if it is readable.
    func sharedFile(_ name: String, variable: String) -> String? {
        if let path = self[variable] { return path }
        guard let home = self["HOME"] else { return nil }
        let path = "\(home)/.aws/\(name)"
        return FileManager.default.isReadableFile(atPath: path) ? path : nil
    }

    /// The values in one section of an INI file.
    static func section(_ name: String, of path: String) throws(ObjectStoreError) -> [String: String] {
        var values: [String: String] = [:]
        var isInside = false
        for untrimmed in try text(of: path).split(whereSeparator: \.isNewline) {
            let line = untrimmed.trimmingCharacters(in: .whitespaces)
            if line.hasPrefix("[") { isInside = line.hasPrefix("[\(name)]") }
            let parts = line.split(separator: "=", maxSplits: 1).map { $0.trimmingCharacters(in: .whitespaces) }
            if isInside, parts.count == 2 { values[parts[0].lowercased()] = parts[1] }
        }
        return values
    }

    static func text(of path: String) throws(ObjectStoreError) -> String {
        guard let bytes = try ObjectFiles.read(path) else { throw .refused("\(path) doesn't exist") }
        return String(decoding: bytes, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
