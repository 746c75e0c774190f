// swift-tools-version: 6.0
// The client alone. The repository's own package has the same product.
import PackageDescription

let package = Package(
    name: "laurel-client",
    platforms: [.iOS(.v16), .macOS(.v13), .tvOS(.v16), .watchOS(.v9)],
    products: [.library(name: "LaurelClient", targets: ["LaurelClient"])],
    targets: [
        .target(name: "LaurelClient"),
        .executableTarget(name: "scores", dependencies: ["LaurelClient"], path: "Samples/scores"),
    ]
)
