import Cryptography
import StoragePorts

/// Sends a small object in one request, and a larger one as a multipart upload.
///
/// S3 takes up to 10,000 parts, of at least 5 MiB except for the last.
actor S3Upload: ObjectUpload {
    private static let partCountMax = 10_000
    private static let markHeader = "x-amz-meta-upload"

    private let client: S3Client
    private let key: String
    /// Stored with the object, to recognise it if the response to the completion is lost.
    private let mark = randomBytes(12).hexadecimal
    private var pending: [UInt8] = []
    private var uploadID: String?
    private var tags: [String] = []

    init(client: S3Client, key: String) {
        self.client = client
        self.key = key
    }

    /// Parts grow only after 39 GiB, because some servers require equal sizes.
    private var partByteCount: Int { tags.count < Self.partCountMax / 2 ? 8 << 20 : 128 << 20 }

    func write(_ bytes: [UInt8]) async throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            if pending.count == partByteCount { try await sendPart() }
            let next = rest.prefix(partByteCount - pending.count)
            pending += next
            rest = rest.dropFirst(next.count)
        }
    }

    func finish() async throws {
        guard let uploadID else {
            try await client.send(S3Request(method: .put, key: key, body: pending))
            return
        }
        try await sendPart()
        let parts = tags.enumerated().map {
            "<Part><PartNumber>\($0.offset + 1)</PartNumber><ETag>\(XMLFragment.escape($0.element))</ETag></Part>"
        }
        let request = S3Request(
            method: .post, key: key, query: ["uploadId": uploadID], headers: ["content-type": "application/xml"],
            body: Array("<CompleteMultipartUpload>\(parts.joined())</CompleteMultipartUpload>".utf8),
            result: "CompleteMultipartUploadResult")
        let response = try await client.send(request) { $0.code == "NoSuchUpload" }
        if response.code == nil { return }
        let object = try await client.send(S3Request(method: .head, key: key)) { $0.status == 404 }
        guard object.header(Self.markHeader) == mark else { throw response.failure(of: "uploading \(key)") }
    }

    func abort() async {
        guard let uploadID else { return }
        _ = try? await client.send(S3Request(method: .delete, key: key, query: ["uploadId": uploadID])) {
            $0.status == 404
        }
    }

    private func sendPart() async throws {
        guard tags.count < Self.partCountMax else { throw ObjectStoreError.refused("\(key) exceeds 664 GiB") }
        let id = try await begin()
        let query = ["partNumber": String(tags.count + 1), "uploadId": id]
        let response = try await client.send(S3Request(method: .put, key: key, query: query, body: pending))
        guard let tag = response.header("etag") else { throw response.failure(of: "uploading \(key)") }
        tags.append(tag)
        pending.removeAll(keepingCapacity: true)
    }

    private func begin() async throws -> String {
        if let uploadID { return uploadID }
        let response = try await client.send(
            S3Request(
                method: .post, key: key, query: ["uploads": ""], headers: [Self.markHeader: mark],
                result: "InitiateMultipartUploadResult"))
        guard let id = response.xml["UploadId"] else { throw response.failure(of: "uploading \(key)") }
        uploadID = id
        return id
    }
}
