import Admission
import Foundation
import Leaderboards
import StoragePorts

struct AWSCredentials: Sendable {
    var keyID: String
    var secret: String
    var token: String?
    var expiry: Date?
}

/// Where credentials come from, in the order of precedence. Files are read on every fetch, because they are rotated.
enum CredentialSource: Sendable {
    case fixed(AWSCredentials)
    case webIdentity(endpoint: String, role: String, session: String, tokenFile: String)
    case file(path: String, profile: String)
    case container(url: String, token: String?, tokenFile: String?)

    /// The hosts that may serve credentials without TLS: loopback, and the agents of ECS and EKS.
    private static let localHosts = [
        "127.0.0.1", "::1", "localhost", "169.254.170.2", "169.254.170.23", "fd00:ec2::23",
    ]

    static func configured(by variables: AWSVariables) throws(ObjectStoreError) -> CredentialSource {
        switch (variables["AWS_ACCESS_KEY_ID"], variables["AWS_SECRET_ACCESS_KEY"]) {
        case (let keyID?, let secret?):
            return .fixed(AWSCredentials(keyID: keyID, secret: secret, token: variables["AWS_SESSION_TOKEN"]))
        case (nil, nil): break
        default: throw .refused("set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
        }
        if let tokenFile = variables["AWS_WEB_IDENTITY_TOKEN_FILE"] {
            guard let role = variables["AWS_ROLE_ARN"] else {
                throw .refused("AWS_WEB_IDENTITY_TOKEN_FILE needs AWS_ROLE_ARN")
            }
            return .webIdentity(
                endpoint: try variables.endpoint(of: "sts").encodedText, role: role,
                session: variables["AWS_ROLE_SESSION_NAME"] ?? "laurel", tokenFile: tokenFile)
        }
        if let path = variables.sharedFile("credentials", variable: "AWS_SHARED_CREDENTIALS_FILE") {
            let section = try AWSVariables.section(variables.profile, of: path)
            if !section.isEmpty || variables["AWS_PROFILE"] != nil {
                _ = try read(variables.profile, of: path)
                return .file(path: path, profile: variables.profile)
            }
        }
        let relative = variables["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"].map { "http://169.254.170.2\($0)" }
        guard let url = relative ?? variables["AWS_CONTAINER_CREDENTIALS_FULL_URI"] else {
            throw .refused("no credentials for S3 were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
        }
        guard let address = WebAddress(url), address.isSecure || localHosts.contains(address.host) else {
            throw .refused("AWS_CONTAINER_CREDENTIALS_FULL_URI must use https, loopback or the ECS or EKS agent")
        }
        return .container(
            url: address.encodedText, token: variables["AWS_CONTAINER_AUTHORIZATION_TOKEN"],
            tokenFile: variables["AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE"])
    }

    func fetch(over transport: AWSTransport) async throws -> AWSCredentials {
        switch self {
        case .fixed(let credentials):
            return credentials
        case .file(let path, let profile):
            return try await offload { try Self.read(profile, of: path) }
        case .webIdentity(let endpoint, let role, let session, let tokenFile):
            let token = try await offload { try AWSVariables.text(of: tokenFile) }
            let form = S3Request.encode(query: [
                "Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15", "RoleArn": role,
                "RoleSessionName": session, "WebIdentityToken": token,
            ])
            let response = try await transport.send(
                .post, endpoint, headers: ["content-type": "application/x-www-form-urlencoded"], body: Array(form.utf8))
            guard response.status == 200 else { throw response.failure(of: "assuming the role \(role)") }
            return try Self.temporary(tokenField: "SessionToken") { response.xml[$0] }
        case .container(let url, let token, let tokenFile):
            var headers: [String: String] = [:]
            headers["authorization"] = try await offload { () throws -> String? in
                try tokenFile.map { try AWSVariables.text(of: $0) } ?? token
            }
            let response = try await transport.send(.get, url, headers: headers, body: [])
            guard response.status == 200 else { throw response.failure(of: "fetching the container's credentials") }
            let json: [String: String?]
            do { json = try JSONDecoder().decode([String: String?].self, from: Data(response.body)) } catch {
                throw ObjectStoreError.unavailable(
                    "the container's credentials aren't a JSON object of strings: \(error)")
            }
            return try Self.temporary(tokenField: "Token") { json[$0] ?? nil }
        }
    }

    private static func read(_ profile: String, of path: String) throws(ObjectStoreError) -> AWSCredentials {
        let values = try AWSVariables.section(profile, of: path)
        guard let keyID = values["aws_access_key_id"], let secret = values["aws_secret_access_key"] else {
            throw .refused("the profile \(profile) in \(path) needs aws_access_key_id and aws_secret_access_key")
        }
        return AWSCredentials(keyID: keyID, secret: secret, token: values["aws_session_token"])
    }

    private static func temporary(tokenField: String, _ field: (String) -> String?) throws -> AWSCredentials {
        guard let keyID = field("AccessKeyId"), let secret = field("SecretAccessKey") else {
            throw ObjectStoreError.unavailable("the response of the credentials endpoint contains no credentials")
        }
        let end = field("Expiration").flatMap { Timestamp(rfc3339: $0) }
        return AWSCredentials(
            keyID: keyID, secret: secret, token: field(tokenField),
            expiry: end.map { Date(timeIntervalSince1970: Double($0.milliseconds) / 1000) })
    }
}

/// Renews credentials halfway to their expiry, or every minute if they have none.
actor CredentialCache {
    private let source: CredentialSource
    private var current: AWSCredentials?
    private var renewal = Date.distantPast

    init(_ source: CredentialSource) { self.source = source }

    func credentials(over transport: AWSTransport) async throws -> AWSCredentials {
        if let current, Date() < renewal { return current }
        do {
            let fresh = try await source.fetch(over: transport)
            current = fresh
            renewal = Date(timeIntervalSinceNow: (fresh.expiry?.timeIntervalSinceNow ?? 120) / 2)
            return fresh
        } catch let error as ObjectStoreError {
            // An outage of the source doesn't matter while the previous credentials are valid.
            guard let current, let expiry = current.expiry, expiry.timeIntervalSinceNow > 60 else { throw error }
            renewal = Date(timeIntervalSinceNow: 60)
            return current
        }
    }

    func invalidate() { renewal = .distantPast }
}
