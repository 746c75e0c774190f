package import ShardEngine
package import ShardModel

extension ShardPoint {
    /// The last record that a checkpoint reflects.
    package init(_ manifest: ShardManifest) {
        self.init(position: manifest.position, number: manifest.number, hash: manifest.hash, epoch: manifest.epoch)
    }
}
