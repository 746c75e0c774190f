import StoragePorts

/// The objects below a prefix of an S3 bucket.
struct S3Store: ObjectStore {
    let client: S3Client
    /// Empty, or ends with a slash.
    let root: String

    private static let invalidListing = ObjectStoreError.unavailable("the bucket returned an invalid listing")

    func put(_ key: String, _ bytes: [UInt8]) async throws { try await upload(key) { try await $0.write(bytes) } }

    func putIfAbsent(_ key: String, _ bytes: [UInt8]) async throws -> Bool {
        let request = S3Request(method: .put, key: root + key, headers: ["if-none-match": "*"], body: bytes)
        let response = try await client.send(request) { $0.status == 412 }
        if response.status != 412 { return true }
        // An earlier attempt may have succeeded and lost its response.
        return try await get(key) == bytes
    }

    func beginUpload(_ key: String) async throws -> any ObjectUpload { S3Upload(client: client, key: root + key) }

    func get(_ key: String, range: Range<Int>?) async throws -> [UInt8]? {
        var request = S3Request(method: .get, key: root + key)
        if let range { request.headers["range"] = "bytes=\(range.lowerBound)-\(range.upperBound - 1)" }
        let response = try await client.send(request) {
            $0.status == 416 || ($0.status == 404 && $0.code == "NoSuchKey")
        }
        if response.status == 404 { return nil }
        if response.status == 416 { return [] }
        // A server may ignore the range.
        guard let range, response.status == 200 else { return response.body }
        return Array(response.body[range.clamped(to: response.body.indices)])
    }

    func page(prefix: String, after start: String?) async throws -> ObjectPage {
        var query = ["list-type": "2", "prefix": root + prefix]
        if let start { query["start-after"] = root + start }
        while true {
            let listing = try await nextListing(&query)
            var objects: [StoredObject] = []
            for entry in listing.elements("Contents") {
                guard let key = entry["Key"], key.hasPrefix(root + prefix), key != query["start-after"],
                    let size = entry["Size"].flatMap({ Int($0) })
                else { throw Self.invalidListing }
                // Consoles create such keys to show empty folders.
                if key.hasSuffix("/") { continue }
                objects.append(StoredObject(key: String(key.dropFirst(root.count)), byteCount: size))
            }
            // A page may be empty and truncated, for example when it covers only delete markers.
            let isTruncated = query["continuation-token"] != nil
            if !objects.isEmpty || !isTruncated { return ObjectPage(objects: objects, isTruncated: isTruncated) }
        }
    }

    func directories(in prefix: String) async throws -> [String] {
        let parent = root + prefix
        var query = ["list-type": "2", "prefix": parent, "delimiter": "/"]
        var names: Set<String> = []
        repeat {
            let listing = try await nextListing(&query)
            for entry in listing.elements("CommonPrefixes") {
                guard let path = entry["Prefix"], path.hasPrefix(parent) else { throw Self.invalidListing }
                names.insert(String(path.dropFirst(parent.count).dropLast()))
            }
        } while query["continuation-token"] != nil
        return names.sorted()
    }

    func delete(_ key: String) async throws {
        try await client.send(S3Request(method: .delete, key: root + key)) { $0.code == "NoSuchKey" }
    }

    func abortUploads(in prefix: String) async throws {
        var query = ["uploads": "", "prefix": root + prefix]
        while true {
            let listing = try await client.send(
                S3Request(method: .get, query: query, result: "ListMultipartUploadsResult")
            ).xml
            for entry in listing.elements("Upload") {
                guard let key = entry["Key"], let id = entry["UploadId"] else { throw Self.invalidListing }
                guard key.hasPrefix(root + prefix) else { continue }
                try await client.send(S3Request(method: .delete, key: key, query: ["uploadId": id])) {
                    $0.status == 404
                }
            }
            guard listing["IsTruncated"] == "true" else { return }
            let previous = query
            query["key-marker"] = listing["NextKeyMarker"]
            query["upload-id-marker"] = listing["NextUploadIdMarker"]
            if query == previous { throw Self.invalidListing }
        }
    }

    /// Fetches a page. Afterwards `query` has a continuation token if another page follows.
    private func nextListing(_ query: inout [String: String]) async throws -> XMLFragment {
        let listing = try await client.send(S3Request(method: .get, query: query, result: "ListBucketResult")).xml
        let previous = query.removeValue(forKey: "continuation-token")
        if listing["IsTruncated"] == "true" {
            guard let token = listing["NextContinuationToken"], token != previous else { throw Self.invalidListing }
            query["continuation-token"] = token
        }
        return listing
    }
}
