import Foundation
package import StoragePorts

extension ObjectLocation {
    /// Checks the configuration and returns the store, without contacting or creating it.
    ///
    /// - Parameters:
    ///   - key: the secret that encrypts every object
    ///   - environment: the source of the AWS variables, instead of the process's environment
    package func open(key: String?, environment: [String: String]? = nil) throws(ObjectStoreError) -> any ObjectStore {
        var cipher: ObjectCipher?
        if let key { cipher = try ObjectCipher(secret: key) }
        switch self {
        case .directory(let path):
            return EncryptingStore(base: DirectoryStore(root: path), cipher: cipher)
        case .s3(let bucket, let prefix):
            let variables = AWSVariables(environment ?? ProcessInfo.processInfo.environment)
            let client = try S3Client(bucket: bucket, variables: variables)
            return EncryptingStore(base: S3Store(client: client, root: prefix), cipher: cipher)
        }
    }
}
