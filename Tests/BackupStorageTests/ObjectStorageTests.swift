import Leaderboards
import StoragePorts
import TestSupport
import Testing

@testable import BackupStorage

/// Tests/API/test_buckets.py covers the requests to a real S3 server.
@Suite("Object storage", .timeLimit(.minutes(20)))
struct ObjectStorageTests {
    private static let secret = String(repeating: "k", count: 32)
    private static let chunk = ObjectCipher.chunkByteCount

    private func content(_ count: Int) -> [UInt8] { (0..<count).map { UInt8($0 % 251) } }

    private func failure(_ body: () async throws -> [UInt8]?) async -> String {
        do { _ = try await body() } catch { return "\(error)" }
        return ""
    }

    @Test("Objects around the chunk size are read whole and in ranges", arguments: [false, true])
    func roundTrip(isEncrypted: Bool) async throws {
        let folder = try TemporaryDirectory()
        defer { folder.remove() }
        let store = try ObjectLocation(folder.path + "/new/").open(key: isEncrypted ? Self.secret : nil)
        for count in [0, 1, Self.chunk - 1, Self.chunk, Self.chunk + 1, 2 * Self.chunk] {
            let bytes = content(count)
            try await store.upload("a/b") { upload in
                try await upload.write(Array(bytes[..<(count * 2 / 3)]))
                try await upload.write(Array(bytes[(count * 2 / 3)...]))
            }
            #expect(try await store.get("a/b") == bytes)
            #expect(try await store.list(prefix: "a") == [StoredObject(key: "a/b", byteCount: count)])
            for start in [0, count / 3, count] {
                let expected = Array(bytes[start...].prefix(Self.chunk))
                #expect(try await store.get("a/b", range: start..<start + Self.chunk) == expected)
            }
        }
    }

    @Test("Only finished objects are listed, the first writer wins, and deletion leaves nothing")
    func lifeCycle() async throws {
        let folder = try TemporaryDirectory()
        defer { folder.remove() }
        let store = try ObjectLocation(folder.path).open(key: Self.secret)
        _ = try await store.beginUpload("c/unfinished")
        let keys = ["a-b", "a/1", "a/2", "b/c/d"]
        for key in keys + keys { #expect(try await store.putIfAbsent(key, [1])) }
        #expect(try await store.putIfAbsent("a/1", [2]) == false)
        #expect(try await store.list(prefix: "", after: "a/1").map(\.key) == ["a/2", "b/c/d"])
        try await store.abortUploads(in: "")
        #expect(try await store.directories(in: "") == ["a", "b"])
        for key in keys + keys { try await store.delete(key) }
        #expect(try await store.get("a/1") == nil)
        #expect(try ObjectFiles.names(in: folder.path).isEmpty)
    }

    @Test("A wrong, missing or needless key is named, and every change is detected")
    func tampering() async throws {
        let folder = try TemporaryDirectory()
        defer { folder.remove() }
        let location = try ObjectLocation(folder.path)
        let store = try location.open(key: Self.secret)
        let raw = DirectoryStore(root: folder.path)
        try await store.put("a", content(2 * Self.chunk))
        try await raw.put("plain", [1])
        #expect(await failure { try await location.open(key: nil).get("a") }.contains("set backup-key"))
        #expect(await failure { try await location.open(key: Self.secret + "!").get("a") }.contains("is wrong"))
        #expect(await failure { try await store.get("plain") }.contains("isn't encrypted"))

        let sealed = try #require(try await raw.get("a"))
        let size = ObjectCipher.storedChunkByteCount
        var flipped = sealed
        flipped[100] ^= 1
        for changed in [flipped, [], Array(sealed[..<size]), Array(sealed[size...]), Array(sealed.dropLast())] {
            try await raw.put("a", changed)
            #expect(await failure { try await store.get("a") }.contains("was changed"))
        }
        try await raw.put("b", sealed)
        #expect(await failure { try await store.get("b") }.contains("renamed"))
    }

    @Test("The signature matches the example in S3's documentation")
    func signature() {
        let headers = S3Request(method: .get, headers: ["range": "bytes=0-9"]).signedHeaders(
            host: "examplebucket.s3.amazonaws.com", path: "/test.txt", region: "us-east-1",
            credentials: AWSCredentials(keyID: "example", secret: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"),
            at: Timestamp(seconds: 1_369_353_600))
        #expect(
            headers["authorization"]?.suffix(64) == "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41")
    }

    @Test("The bucket is in the host name on AWS, and in the path elsewhere")
    func addressing() throws {
        var values = ["AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b", "AWS_REGION": "eu-west-1"]
        func address(_ bucket: String) throws -> String {
            let client = try S3Client(bucket: bucket, variables: AWSVariables(values))
            return client.host + client.bucketPath
        }
        #expect(try address("game") == "game.s3.eu-west-1.amazonaws.com")
        #expect(try address("my.game") == "s3.eu-west-1.amazonaws.com/my.game")
        values["AWS_ENDPOINT_URL"] = "http://store.example:9000/"
        #expect(try address("game") == "store.example:9000/game")
        values["AWS_S3_ADDRESSING_STYLE"] = "virtual"
        #expect(try address("game") == "game.store.example:9000")
    }

    @Test("The endpoint comes from the variables, the profile's services, or the profile")
    func configuredEndpoints() async throws {
        let folder = try TemporaryDirectory()
        defer { folder.remove() }
        let config = """
            [default]
            s3 =
              addressing_style = virtual
            endpoint_url = http://all.example
            [profile split]
            endpoint_url = http://all.example
            services = own
            [services own]
            s3 =
              endpoint_url = http://s3.example
            sts =
              endpoint_url = http://sts.example
            """
        try await DirectoryStore(root: folder.path).put("config", Array(config.utf8))
        let shared = [
            "AWS_ACCESS_KEY_ID": "a", "AWS_SECRET_ACCESS_KEY": "b", "AWS_CONFIG_FILE": folder.path + "/config",
        ]
        func host(_ values: [String: String]) throws -> String {
            try S3Client(bucket: "game", variables: AWSVariables(shared.merging(values) { $1 })).host
        }
        #expect(try host([:]) == "game.all.example")
        #expect(try host(["AWS_PROFILE": "split"]) == "s3.example")
        #expect(try host(["AWS_PROFILE": "split", "AWS_ENDPOINT_URL": "http://set.example"]) == "set.example")
        #expect(try host(["AWS_IGNORE_CONFIGURED_ENDPOINT_URLS": "true"]) == "game.s3.us-east-1.amazonaws.com")
    }

    @Test(
        "A mistyped URL isn't taken for a directory",
        arguments: ["", "s3:/game", "gs://game", "s3://", "s3://a:b@game"])
    func locations(text: String) { #expect(throws: ObjectStoreError.self) { try ObjectLocation(text) } }
}
