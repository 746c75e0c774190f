// swift-tools-version: 6.2
// The folder listing is the dependency picture: a target may depend only on targets of layers below its own
// (System < Core < Ports < Adapters < Runtime < Services < Executables). Tests/ArchitectureTests holds it to that.
import PackageDescription

// Long because: it has every target of the package, and a manifest is one file.

/// `make check` sets it: a warning is then an error. A setting and no flag, since flags reach our dependencies as well.
let strict: [SwiftSetting] = Context.environment["LAUREL_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : []

let language: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .enableUpcomingFeature("InferIsolatedConformances"),
]

/// Overlapping accesses to memory are looked for in debug builds, which `make check` tests. In release builds the looking took
/// a twentieth of a command's time (docs/decisions/0010).
let unchecked: [SwiftSetting] = [
    .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
]

/// Tests link the same optimised modules as the programs that ship, so everything is compiled once.
let testable: [SwiftSetting] = [.unsafeFlags(["-enable-testing"], .when(configuration: .release))]

/// What every Swift target of the package is compiled with.
let shared: [SwiftSetting] = language + strict + unchecked + testable

/// For what simulations and models run millions of times: optimized for `make check` as well, with all checks of a debug build.
let optimized = [
    "-O", "-whole-module-optimization", "-disable-batch-mode", "-num-threads", "2", "-assert-config", "Debug",
]
let busy: [SwiftSetting] = shared + (strict.isEmpty ? [] : [.unsafeFlags(optimized, .when(configuration: .debug))])

/// For the targets that own raw memory: every unsafe expression is marked as such.
let rawMemory: [SwiftSetting] = busy + [.strictMemorySafety()]

let nioCore: Target.Dependency = .product(name: "NIOCore", package: "swift-nio")
let nioPosix: Target.Dependency = .product(name: "NIOPosix", package: "swift-nio")
let nio = [nioCore, nioPosix]
let logging: Target.Dependency = .product(name: "Logging", package: "swift-log")
let lifecycle: Target.Dependency = .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let tls: Target.Dependency = .product(name: "NIOSSL", package: "swift-nio-ssl")
let hummingbird: Target.Dependency = .product(name: "Hummingbird", package: "hummingbird")
let deque: Target.Dependency = .product(name: "DequeModule", package: "swift-collections")
let heap: Target.Dependency = .product(name: "HeapModule", package: "swift-collections")

let package = Package(
    name: "laurel",
    // For LaurelClient. The server runs on Linux.
    platforms: [.iOS(.v16), .macOS(.v13), .tvOS(.v16), .watchOS(.v9)],
    products: [
        .executable(name: "laureld", targets: ["laureld"]),
        .executable(name: "laurel", targets: ["laurel"]),
        .library(name: "LaurelClient", targets: ["LaurelClient"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio.git", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-log.git", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-collections.git", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-argument-parser.git", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-http-types.git", from: "1.8.0"),
        .package(url: "https://github.com/apple/swift-nio-extras.git", from: "1.35.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl.git", from: "2.37.6"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", from: "2.13.0"),
        // Without its support for swift-configuration, which Laurel doesn't use.
        .package(url: "https://github.com/hummingbird-project/hummingbird.git", from: "2.28.1", traits: []),
        .package(url: "https://github.com/swift-server/async-http-client.git", from: "1.37.0"),
        .package(url: "https://github.com/jpsim/Yams.git", from: "6.2.2"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift.git", from: "0.2.0"),
    ],
    targets: [
        // For games and apps. It depends on nothing here.
        .target(name: "LaurelClient", path: "sdks/swift/Sources/LaurelClient", swiftSettings: strict),

        // System: C libraries, as module maps and thin shims.
        .systemLibrary(name: "CRocksDB", path: "Sources/System/CRocksDB", providers: [.apt(["librocksdb-dev"])]),
        .systemLibrary(name: "CSQLite", path: "Sources/System/CSQLite", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(
            name: "CPasswords", path: "Sources/System/CPasswords",
            providers: [.apt(["libargon2-dev", "libzxcvbn-dev"])]),
        .systemLibrary(name: "CPostgres", path: "Sources/System/CPostgres", providers: [.apt(["libpq-dev"])]),
        .target(
            name: "CUring", path: "Sources/System/CUring", linkerSettings: [.linkedLibrary("uring")]),
        .target(name: "CThreads", path: "Sources/System/CThreads", linkerSettings: [.linkedLibrary("z")]),
        .target(name: "CCurl", path: "Sources/System/CCurl", linkerSettings: [.linkedLibrary("curl")]),
        .target(name: "CCommit", path: "Sources/System/CCommit"),
        .target(name: "CIntrinsics", path: "Sources/System/CIntrinsics"),
        .target(
            name: "CLua", path: "Sources/System/CLua",
            linkerSettings: [.linkedLibrary("lua5.4"), .linkedLibrary("crypto"), .linkedLibrary("m")]),

        // The documentation, inside the program.
        .target(name: "CPages", path: "Sources/System/CPages"),

        .systemLibrary(name: "CZlib", path: "Sources/System/CZlib", providers: [.apt(["zlib1g-dev"])]),
        .systemLibrary(name: "CZip", path: "Sources/System/CZip", providers: [.apt(["libzip-dev"])]),
        .systemLibrary(name: "CExpat", path: "Sources/System/CExpat", providers: [.apt(["libexpat1-dev"])]),
        .systemLibrary(name: "CQREncode", path: "Sources/System/CQREncode", providers: [.apt(["libqrencode-dev"])]),
        .systemLibrary(name: "CNghttp2", path: "Sources/System/CNghttp2", providers: [.apt(["libnghttp2-dev"])]),
        .systemLibrary(name: "CLibcrypto", path: "Sources/System/CLibcrypto", providers: [.apt(["libssl-dev"])]),

        // Core: pure decisions. No I/O, no clock, no randomness of its own.
        .target(name: "Randomness", dependencies: [], path: "Sources/Core/Randomness", swiftSettings: busy),
        // What is signed, sealed or recognized by its digest.
        .target(
            name: "Cryptography", dependencies: ["CIntrinsics", "CLibcrypto"], path: "Sources/Core/Cryptography",
            swiftSettings: rawMemory),
        .target(
            name: "Leaderboards", dependencies: [], path: "Sources/Core/Leaderboards", swiftSettings: busy),
        .target(
            name: "RankTrees", dependencies: ["CIntrinsics"], path: "Sources/Core/RankTrees",
            swiftSettings: rawMemory),
        // What a log stores: records, their bytes, and the chain of hashes that they form.
        .target(
            name: "LogRecords", dependencies: ["Leaderboards", "CIntrinsics", "Cryptography"],
            path: "Sources/Core/LogRecords",
            swiftSettings: busy),
        .target(
            name: "NameRules", dependencies: [], path: "Sources/Core/NameRules", swiftSettings: shared,
            linkerSettings: [.linkedLibrary("_FoundationICU")]),
        .target(
            name: "ShardModel", dependencies: ["Cryptography", "Leaderboards", "LogRecords"],
            path: "Sources/Core/ShardModel",
            swiftSettings: busy),
        .target(
            name: "ShardEngine",
            dependencies: [
                "CIntrinsics", "Cryptography", "Leaderboards", "LogRecords", "NameRules", "RankTrees", "ShardModel",
                deque,
            ],
            path: "Sources/Core/ShardEngine", swiftSettings: busy),

        .target(
            name: "Placement", dependencies: ["Leaderboards", "Randomness"], path: "Sources/Core/Placement",
            swiftSettings: busy),

        .target(name: "Regions", dependencies: ["Leaderboards"], path: "Sources/Core/Regions", swiftSettings: shared),

        .target(
            name: "Gossip", dependencies: ["Leaderboards", "Placement", "Randomness", deque],
            path: "Sources/Core/Gossip",
            swiftSettings: busy),

        .target(name: "Admission", dependencies: [], path: "Sources/Core/Admission", swiftSettings: busy),
        .target(
            name: "RESP", dependencies: ["CIntrinsics", nioCore], path: "Sources/Core/RESP",
            swiftSettings: rawMemory),
        .target(
            name: "Scripting", dependencies: ["CLua", "RESP", nioCore], path: "Sources/Core/Scripting",
            swiftSettings: rawMemory),

        .target(
            name: "Gzip", dependencies: ["CZlib", nioCore],
            path: "Sources/Core/Gzip", swiftSettings: rawMemory),
        .target(name: "QRCodes", dependencies: ["CQREncode"], path: "Sources/Core/QRCodes", swiftSettings: rawMemory),
        .target(
            name: "HTTP2Sessions", dependencies: ["CNghttp2", deque, nioCore], path: "Sources/Core/HTTP2Sessions",
            swiftSettings: rawMemory),

        .target(
            name: "JSON", dependencies: [nioCore], path: "Sources/Core/JSON",
            swiftSettings: busy),
        // What the HTTP services have in common.
        .target(
            name: "HTTPConventions",
            dependencies: [
                "CIntrinsics", "JSON", "Leaderboards", .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Sources/Core/HTTPConventions", swiftSettings: shared),

        // Events in the form in which clients get them.
        .target(
            name: "EventDocuments",
            dependencies: ["Cryptography", "HTTPConventions", "JSON", "Leaderboards", "ShardModel", "Sheets"],
            path: "Sources/Core/EventDocuments", swiftSettings: shared),

        .target(
            name: "Sheets", dependencies: ["JSON", "Leaderboards"], path: "Sources/Core/Sheets", swiftSettings: shared),
        .target(
            name: "ScoreRows", dependencies: ["HTTPConventions", "JSON", "Leaderboards", "Sheets"],
            path: "Sources/Core/ScoreRows", swiftSettings: shared),
        .target(
            name: "Analytics", dependencies: ["Cryptography", "JSON", "Leaderboards", "ShardModel", "Sheets"],
            path: "Sources/Core/Analytics", swiftSettings: busy),

        .target(name: "Charges", dependencies: ["Leaderboards"], path: "Sources/Core/Charges", swiftSettings: busy),
        .target(
            name: "Invoices", dependencies: ["Charges", "Cryptography", "JSON", "Leaderboards", "PageParts", "Sheets"],
            path: "Sources/Core/Invoices", swiftSettings: shared),

        .target(name: "Signals", dependencies: [], path: "Sources/Core/Signals", swiftSettings: shared),
        .target(name: "ManualFiles", path: "Sources/Core/ManualFiles", swiftSettings: shared, plugins: ["EmbedManual"]),
        .plugin(name: "EmbedManual", capability: .buildTool(), path: "docs", sources: ["site/EmbedManual.swift"]),
        // Text with a type, and what pages are made of.
        .target(
            name: "PageParts", dependencies: ["CPages", "Cryptography", "Leaderboards", "ShardModel"],
            path: "Sources/Core/PageParts", exclude: ["Files"],
            swiftSettings: shared),
        .target(
            name: "Documentation", dependencies: ["Cryptography", "Gzip", "ManualFiles", "PageParts"],
            path: "Sources/Core/Documentation",
            swiftSettings: shared),

        // Ports: what the core needs of the world, with in-memory versions and the suites every version must pass.
        .target(
            name: "CommitLogs", dependencies: ["Leaderboards", "LogRecords"], path: "Sources/Ports/CommitLogs",
            swiftSettings: busy),
        .target(name: "ObjectStores", dependencies: [], path: "Sources/Ports/ObjectStores", swiftSettings: shared),
        .target(
            name: "ScoreImports", dependencies: ["ScoreRows", "ShardModel"],
            path: "Sources/Ports/ScoreImports", swiftSettings: shared),
        .target(name: "Mailing", dependencies: ["Leaderboards"], path: "Sources/Ports/Mailing", swiftSettings: shared),
        .target(
            name: "CheckpointStores", dependencies: ["Leaderboards", "ShardModel"],
            path: "Sources/Ports/CheckpointStores",
            swiftSettings: busy),

        .target(
            name: "ControlPlane", dependencies: ["Charges", "Leaderboards", "Cryptography"],
            path: "Sources/Ports/ControlPlane",
            swiftSettings: shared),

        .target(
            name: "Feeds",
            dependencies: [
                "Analytics", "EventDocuments", "HTTPConventions", "JSON", "Leaderboards", "LogRecords", "ShardModel",
            ],
            path: "Sources/Ports/Feeds", swiftSettings: shared),

        .target(
            name: "Telemetry", dependencies: ["CThreads", "Randomness", "Signals"], path: "Sources/Ports/Telemetry",
            swiftSettings: shared),

        .target(name: "DirectSockets", path: "Sources/Ports/DirectSockets", swiftSettings: shared),
        .target(
            name: "ConnectionErrors", dependencies: nio, path: "Sources/Ports/ConnectionErrors", swiftSettings: shared),
        .target(name: "TaskGroups", path: "Sources/Ports/TaskGroups", swiftSettings: shared),

        // Adapters: the world.
        .target(
            name: "OTLPExport",
            dependencies: [
                "Admission", "Gzip", "HTTPConventions", "Leaderboards", "Randomness", "Signals", "Telemetry", logging,
                lifecycle, nioCore, tls,
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Sources/Adapters/OTLPExport", swiftSettings: shared),
        .target(
            name: "StripePayments",
            dependencies: [
                "Charges", "ControlPlane", "Cryptography", "JSON", "Leaderboards", nioCore, tls,
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Sources/Adapters/StripePayments", swiftSettings: shared),
        .target(
            name: "ObjectStorage",
            dependencies: [
                "Admission", "ConnectionErrors", "Cryptography", "Leaderboards", "ObjectStores", "Randomness", nioCore,
                nioPosix, tls, .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ], path: "Sources/Adapters/ObjectStorage", swiftSettings: shared),
        .target(
            name: "Argon2Passwords", dependencies: ["CLibcrypto", "CPasswords", "ControlPlane"],
            path: "Sources/Adapters/Argon2Passwords", swiftSettings: shared + [.strictMemorySafety()]),
        .target(
            name: "UringLog", dependencies: ["CommitLogs", "Leaderboards", "LogRecords", "CUring", "CIntrinsics"],
            path: "Sources/Adapters/UringLog", swiftSettings: rawMemory),
        .target(
            name: "UringSockets", dependencies: ["CUring", "DirectSockets", "TaskGroups", logging] + nio,
            path: "Sources/Adapters/UringSockets",
            swiftSettings: rawMemory),
        .target(
            name: "RocksDBCheckpoints", dependencies: ["CheckpointStores", "Leaderboards", "CRocksDB", "CIntrinsics"],
            path: "Sources/Adapters/RocksDBCheckpoints", swiftSettings: rawMemory),
        .target(
            name: "SQLDatabases",
            dependencies: [
                "Analytics", "CPostgres", "CSQLite", "Charges", "ControlPlane", "Cryptography", "EventDocuments",
                "Feeds", "Gzip", "JSON", "Leaderboards", "LogRecords", "Mailing", "Randomness", "ShardModel", "Signals",
                "Telemetry", deque, nioCore,
            ],
            path: "Sources/Adapters/SQLDatabases", swiftSettings: rawMemory),

        .target(
            name: "SMTPClient", dependencies: ["CCurl", "Mailing"], path: "Sources/Adapters/SMTPClient",
            swiftSettings: rawMemory),

        // Backups as directories of files.
        .target(
            name: "BackupFiles",
            dependencies: [
                "CIntrinsics", "CheckpointStores", "CommitLogs", "Cryptography", "Leaderboards", "LogRecords",
                "ShardEngine", "ShardModel",
            ],
            path: "Sources/Adapters/BackupFiles", swiftSettings: shared),
        .target(
            name: "RedisMigration", dependencies: ["ConnectionErrors", "HTTPConventions", "RESP", tls] + nio,
            path: "Sources/Adapters/RedisMigration", swiftSettings: shared),
        .target(
            name: "ScoreFiles",
            dependencies: [
                "CExpat", "CZip", "Cryptography", "Gzip", "HTTPConventions", "JSON", "Leaderboards",
                "ScoreImports", "ScoreRows",
                "ShardModel",
                "Sheets", nioCore, nioPosix,
            ],
            path: "Sources/Adapters/ScoreFiles", swiftSettings: shared),

        // The process itself: its standard streams, its memory, the text files that people give it.
        .target(
            name: "HostProcess", dependencies: ["CCommit", "Leaderboards"], path: "Sources/Adapters/HostProcess",
            swiftSettings: shared),

        .target(
            name: "StuckThreads", dependencies: ["CThreads", logging, nioCore], path: "Sources/Adapters/StuckThreads",
            swiftSettings: shared),

        .target(
            name: "TLSCertificates", dependencies: [tls, logging, lifecycle, nioPosix],
            path: "Sources/Adapters/TLSCertificates",
            swiftSettings: shared),

        .target(
            name: "UDPGossip", dependencies: ["Gossip", "Placement", "Cryptography", logging, lifecycle] + nio,
            path: "Sources/Adapters/UDPGossip", swiftSettings: shared),
        .target(
            name: "NATSClient",
            dependencies: [
                "ConnectionErrors", "Randomness", tls, "Cryptography", logging, heap,
                .product(name: "NIOTLS", package: "swift-nio"),
            ] + nio,
            path: "Sources/Adapters/NATSClient", swiftSettings: shared),
        .target(
            name: "JetStreamLog",
            dependencies: ["CommitLogs", "Leaderboards", "LogRecords", "NATSClient", "TaskGroups", logging, nioCore],
            path: "Sources/Adapters/JetStreamLog", swiftSettings: shared),

        // Events for programs of others.
        .target(
            name: "JetStreamEvents",
            dependencies: [
                "EventDocuments", "Feeds", "HTTPConventions", "JSON", "Leaderboards", "NATSClient", "ShardModel",
                logging, nioCore,
            ],
            path: "Sources/Adapters/JetStreamEvents", swiftSettings: shared),

        // Runtime: the shells that carry out what the core decides.
        // What a node can be asked for, by services, other nodes and other regions.
        .target(
            name: "NodeCalls",
            dependencies: [
                "CommitLogs", "EventDocuments", "Feeds", "HTTPConventions", "Leaderboards", "LogRecords", "NameRules",
                "Placement", "Randomness", "Regions", "ShardEngine", "ShardModel", "TaskGroups", nioCore, nioPosix,
                .product(name: "NIOConcurrencyHelpers", package: "swift-nio"),
            ],
            path: "Sources/Runtime/NodeCalls", swiftSettings: busy),

        .target(
            name: "NodeRuntime",
            dependencies: [
                "Analytics", "CheckpointStores", "CommitLogs", "Feeds", "Leaderboards", "LogRecords", "NodeCalls",
                "Placement", "Randomness", "ShardEngine", "ShardModel", "Signals", "TaskGroups", "Telemetry", lifecycle,
                logging, nioCore, nioPosix,
            ],
            path: "Sources/Runtime/NodeRuntime", swiftSettings: busy),

        // The nodes of a cluster as if they were one…
        .target(
            name: "Routing",
            dependencies: [
                "Leaderboards", "NodeCalls", "NodeRuntime", "Randomness", "ShardEngine", "ShardModel", "Signals",
                "TaskGroups", "Telemetry",
            ],
            path: "Sources/Runtime/Routing", swiftSettings: busy),
        // …and regions.
        .target(
            name: "RegionalServices",
            dependencies: [
                "CommitLogs", "Leaderboards", "NodeCalls", "NodeRuntime", "Regions", "Routing", "ShardEngine",
                "ShardModel", "TaskGroups", lifecycle, logging,
            ],
            path: "Sources/Runtime/RegionalServices", swiftSettings: shared),

        .target(
            name: "Tenancy",
            dependencies: [
                "Admission", "ControlPlane", "Cryptography", "JSON", "Leaderboards", "NameRules", "ShardModel",
                "Telemetry", lifecycle,
                logging, nioCore,
            ],
            path: "Sources/Runtime/Tenancy", swiftSettings: shared),
        .target(
            name: "UseCases",
            dependencies: [
                "Admission", "Analytics", "Charges", "CommitLogs", "ControlPlane", "Cryptography", "EventDocuments",
                "Feeds", "HTTPConventions", "JSON", "Leaderboards", "LogRecords", "Mailing", "NameRules", "NodeCalls",
                "ObjectStores", "Placement", "Regions", "ShardModel", "Tenancy", lifecycle, logging,
            ], path: "Sources/Runtime/UseCases", swiftSettings: shared),

        // What background jobs share.
        .target(
            name: "Jobs",
            dependencies: [
                "Analytics", "Charges", "ControlPlane", "Cryptography", "EventDocuments", "Feeds", "JSON",
                "Leaderboards", "NodeCalls", "ShardModel", lifecycle, logging,
            ],
            path: "Sources/Runtime/Jobs", swiftSettings: shared),
        .target(
            name: "MailDelivery",
            dependencies: [
                "Charges", "ControlPlane", "Cryptography", "Feeds", "JSON", "Jobs", "Leaderboards", "Mailing",
                "NodeCalls", lifecycle, logging,
            ],
            path: "Sources/Runtime/MailDelivery", swiftSettings: shared),

        // Connections that follow boards.
        .target(
            name: "Watching",
            dependencies: ["Leaderboards", "NodeCalls", "ShardModel", lifecycle, logging, nioCore],
            path: "Sources/Runtime/Watching", swiftSettings: shared),

        .target(
            name: "OpenIDConnect", dependencies: ["Admission", "Cryptography", "Leaderboards", "PageParts", "Tenancy"],
            path: "Sources/Runtime/OpenIDConnect", swiftSettings: shared),

        // What all HTTP listeners share.
        .target(
            name: "HTTPConnections",
            dependencies: [
                "Admission", logging, nioCore, nioPosix, tls,
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "HummingbirdCore", package: "hummingbird"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
                .product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras"),
            ],
            path: "Sources/Runtime/HTTPConnections", swiftSettings: shared),

        // Services: what faces the users.
        .target(
            name: "HTTPGateway",
            dependencies: [
                "Admission", "ControlPlane", "Cryptography", "DirectSockets", "Documentation", "EventDocuments",
                "Feeds", "Gzip",
                "HTTP2Sessions", "HTTPConnections", "HTTPConventions", "JSON", "Leaderboards", "NameRules", "NodeCalls",
                "ScoreRows", "ShardEngine",
                "ShardModel", "Sheets", "Signals", "Telemetry", "Tenancy", "UseCases", "Watching", hummingbird,
                lifecycle, logging, nioCore, nioPosix, tls, .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "HummingbirdCore", package: "hummingbird"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
                .product(name: "NIOHTTPTypesHTTP1", package: "swift-nio-extras"),
                .product(name: "NIOTLS", package: "swift-nio"),
            ],
            path: "Sources/Services/HTTPGateway", swiftSettings: shared),

        .target(
            name: "RedisFrontend",
            dependencies: [
                "Admission", "ControlPlane", "DirectSockets", "Leaderboards", "NodeCalls", "RESP", "Randomness",
                "Scripting", "ShardEngine",
                "ShardModel", "TaskGroups", "Telemetry", "Tenancy", lifecycle, logging, nioCore, nioPosix, tls,
                .product(name: "NIOExtras", package: "swift-nio-extras"),
            ],
            path: "Sources/Services/RedisFrontend", swiftSettings: shared),

        // Between the nodes of a cluster.
        .target(
            name: "NodeLink",
            dependencies: [
                "ConnectionErrors", "Leaderboards", "NodeCalls", "RESP", "Randomness", "Regions", "ShardModel",
                lifecycle, logging, nioCore, nioPosix, tls, .product(name: "NIOExtras", package: "swift-nio-extras"),
            ],
            path: "Sources/Services/NodeLink", swiftSettings: shared),

        .target(
            name: "AdminAPI",
            dependencies: [
                "Admission", "Analytics", "Charges", "CommitLogs", "ControlPlane", "Cryptography", "Documentation",
                "EventDocuments", "Feeds", "Gzip", "HTTPConnections", "HTTPConventions", "Invoices", "JSON",
                "Leaderboards", "LogRecords", "NodeCalls", "ObjectStores", "PageParts", "Placement", "Regions",
                "ShardModel", "Sheets", "Signals", "Telemetry", "Tenancy", "UseCases", hummingbird, lifecycle, logging,
                nioCore, tls,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "HummingbirdCore", package: "hummingbird"),
            ],
            path: "Sources/Services/AdminAPI", swiftSettings: shared),

        .target(
            name: "PublicPages",
            dependencies: [
                "ControlPlane", "Cryptography", "Documentation", "EventDocuments", "Gzip", "HTTPConventions",
                "Leaderboards", "NodeCalls", "PageParts", "ShardModel", nioCore,
            ],
            path: "Sources/Services/PublicPages", swiftSettings: shared),
        .target(
            name: "Dashboard",
            dependencies: [
                "Admission", "Analytics", "Charges", "CommitLogs", "ControlPlane", "Cryptography", "EventDocuments",
                "Feeds", "HTTPConventions", "Invoices", "JSON", "Leaderboards", "NodeCalls", "OpenIDConnect",
                "PageParts", "Placement",
                "QRCodes", "ScoreImports", "ScoreRows", "ShardModel", "Sheets", "TaskGroups", "Tenancy", "UseCases",
                "Telemetry", logging,
                nioCore,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "HummingbirdCore", package: "hummingbird"),
            ],
            path: "Sources/Services/Dashboard", swiftSettings: shared),

        // Sends events to the endpoints of projects.
        .target(
            name: "Webhooks",
            dependencies: [
                "Admission", "ControlPlane", "EventDocuments", "Feeds", "HTTPConnections", "HTTPConventions", "JSON",
                "Jobs", "Leaderboards", "NodeCalls", "ShardModel", "Signals", "Telemetry", deque, heap, lifecycle,
                logging, nioCore, nioPosix, tls, .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Sources/Services/Webhooks", swiftSettings: shared),
        // Fetches tenants' keys over HTTPS.
        .target(
            name: "KeyFetching",
            dependencies: [
                "Admission", "HTTPConnections", "OpenIDConnect", "Tenancy", nioCore, nioPosix,
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Sources/Services/KeyFetching", swiftSettings: shared),

        // Executables: the only place that chooses adapters.

        // The settings of laureld: the table that the program and its documentation are made from.
        .target(
            name: "LaureldSettings",
            dependencies: [
                "Admission", "ControlPlane", "HostProcess", "JetStreamLog", "Leaderboards", "Mailing", "NATSClient",
                "ObjectStores", "Regions", "Yams", logging, .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            path: "Sources/Executables/LaureldSettings", swiftSettings: shared),
        .target(
            name: "BackupArchives",
            dependencies: [
                "BackupFiles", "CommitLogs", "ControlPlane", "Cryptography", "Feeds", "HostProcess", "Jobs",
                "LaureldSettings", "Leaderboards", "LogRecords", "NodeCalls", "NodeRuntime", "ObjectStorage",
                "ObjectStores", "ShardModel", "TaskGroups", lifecycle, logging, nioPosix,
            ], path: "Sources/Executables/BackupArchives", swiftSettings: shared),
        .target(
            name: "BackupTools",
            dependencies: [
                "Analytics", "BackupArchives", "BackupFiles", "CheckpointStores", "CommitLogs", "ControlPlane",
                "Cryptography", "EventDocuments", "Feeds", "JetStreamLog", "LaureldSettings", "Leaderboards",
                "LogRecords", "NodeCalls", "NodeRuntime", "NodeStorage", "RocksDBCheckpoints", "SQLDatabases",
                "ShardEngine", "ShardModel", "Tenancy", "UringLog", "UseCases", logging,
            ], path: "Sources/Executables/BackupTools", swiftSettings: shared),
        .target(
            name: "Clustering",
            dependencies: [
                "ControlPlane", "Cryptography", "Gossip", "HostProcess", "Jobs", "LaureldSettings", "Leaderboards",
                "LogRecords", "NodeCalls", "NodeRuntime", "Placement", "Regions", "ShardModel", "Tenancy", "UDPGossip",
                "UseCases", lifecycle, logging, nioPosix,
            ], path: "Sources/Executables/Clustering", swiftSettings: shared),
        .target(
            name: "NodeStorage",
            dependencies: [
                "CheckpointStores", "CommitLogs", "ControlPlane", "Cryptography", "Feeds",
                "JetStreamLog", "LaureldSettings", "Leaderboards", "NodeCalls", "NodeRuntime",
                "RocksDBCheckpoints", "SQLDatabases", "Tenancy", "UringLog", "UseCases", logging,
            ], path: "Sources/Executables/NodeStorage", swiftSettings: shared),

        .executableTarget(
            name: "laureld",
            dependencies: [
                "AdminAPI", "Admission", "Argon2Passwords", "BackupArchives", "BackupFiles", "BackupTools", "Charges",
                "CheckpointStores", "Clustering", "CommitLogs", "ControlPlane", "Dashboard", "Feeds", "Gossip",
                "HTTPConnections", "HTTPGateway", "HostProcess", "JetStreamEvents", "JetStreamLog", "Jobs",
                "KeyFetching", "LaureldSettings", "Leaderboards", "LogRecords", "MailDelivery", "Mailing", "NodeCalls",
                "NodeLink", "NodeRuntime", "NodeStorage", "OTLPExport", "OpenIDConnect", "Placement", "PublicPages",
                "RedisFrontend", "RegionalServices", "Regions", "RocksDBCheckpoints", "Routing", "SMTPClient",
                "SQLDatabases", "ScoreFiles", "ShardEngine", "ShardModel", "Signals", "StripePayments", "StuckThreads",
                "TLSCertificates",
                "TaskGroups", "Telemetry", "Tenancy", "UDPGossip", "UringLog", "UringSockets", "UseCases", "Watching",
                "Webhooks", hummingbird, lifecycle, logging, nioCore, nioPosix,
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            ],
            path: "Sources/Executables/laureld", swiftSettings: shared),

        .executableTarget(
            name: "laurel",
            dependencies: [
                "BackupArchives", "BackupFiles", "Cryptography", "EventDocuments", "HostProcess", "JSON",
                "JetStreamLog", "LaureldSettings", "Leaderboards", "NATSClient", "NodeCalls", "NodeRuntime",
                "RedisFrontend", "RedisMigration", "SQLDatabases", "ScoreFiles", "ScoreRows", "ShardModel", "Sheets",
                "TaskGroups",
                nioCore, tls,
                .product(name: "ArgumentParser", package: "swift-argument-parser"),
                .product(name: "AsyncHTTPClient", package: "async-http-client"),
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Sources/Executables/laurel", swiftSettings: shared),

        // Measurements: `make bench`.
        .executableTarget(
            name: "laurel-bench",
            dependencies: [
                "CheckpointStores", "CommitLogs", "Leaderboards", "LogRecords", "Randomness", "RankTrees",
                "RocksDBCheckpoints", "ShardEngine", "ShardModel", "UringLog",
            ],
            path: "loadtest/laurel-bench", swiftSettings: shared),

        .executableTarget(
            name: "laurel-bare-handler", dependencies: nio, path: "loadtest/bare-handler",
            swiftSettings: shared),

        // Load: `laurel-load`, over the network against a running server.
        .target(name: "CEpoll", path: "loadtest/CEpoll"),
        .target(
            name: "LoadHarness",
            dependencies: [
                "CEpoll", "Cryptography", "Randomness", "Yams", deque,
                .product(name: "Histogram", package: "hdrhistogram-swift"),
            ],
            path: "loadtest/LoadHarness", swiftSettings: busy),
        .executableTarget(
            name: "laurel-load",
            dependencies: [
                "HostProcess", "LoadHarness", .product(name: "ArgumentParser", package: "swift-argument-parser"),
            ],
            path: "loadtest/laurel-load", swiftSettings: shared),

        // Whole clusters of gossiping nodes in virtual time, from one seed.
        .target(
            name: "GossipSimulation", dependencies: ["Gossip", "Placement", "Randomness", heap],
            path: "loadtest/GossipSimulation",
            swiftSettings: busy),

        .executableTarget(
            name: "laurel-gossip", dependencies: ["Placement", "GossipSimulation", "Gossip", "Leaderboards"],
            path: "loadtest/laurel-gossip", swiftSettings: shared),

        // Tests.
        .target(
            name: "TestSupport", dependencies: ["Randomness"], path: "Tests/TestSupport", swiftSettings: shared),
        .target(
            name: "InMemoryPorts",
            dependencies: [
                "Analytics", "CheckpointStores", "CommitLogs", "EventDocuments", "Feeds", "Leaderboards", "LogRecords",
                "ShardModel",
            ], path: "Tests/InMemoryPorts", swiftSettings: busy),
        .target(name: "LoggingSupport", dependencies: [logging], path: "Tests/LoggingSupport", swiftSettings: shared),
        .testTarget(name: "TaskGroupsTests", dependencies: ["TaskGroups"], swiftSettings: shared),
        .testTarget(name: "RandomnessTests", dependencies: ["Randomness"], swiftSettings: shared),
        // The other side of what the product verifies: tokens of studios, and keys.
        .target(
            name: "SigningSupport", dependencies: ["Cryptography", "CLibcrypto"], path: "Tests/SigningSupport",
            swiftSettings: shared),
        .testTarget(
            name: "CryptographyTests", dependencies: ["Cryptography", "SigningSupport", "TestSupport"],
            swiftSettings: shared),
        // The suites that every implementation of a port must pass, and a control store in memory.
        .target(
            name: "PortConformance",
            dependencies: [
                "Analytics", "Charges", "CheckpointStores", "CommitLogs", "ControlPlane", "EventDocuments", "Feeds",
                "InMemoryPorts", "Leaderboards", "LogRecords", "Randomness", "ShardModel",
            ],
            path: "Tests/PortConformance", swiftSettings: shared),
        // What clients saw and what the log holds, and whether that can be. Knows nothing of the engine.
        .target(name: "Histories", path: "Tests/Histories", swiftSettings: busy),
        .testTarget(name: "HistoriesTests", dependencies: ["Histories", "TestSupport"], swiftSettings: shared),
        .target(
            name: "AccessSupport",
            dependencies: ["Tenancy", "Admission", "ControlPlane", "PortConformance", "Leaderboards", logging],
            path: "Tests/AccessSupport", swiftSettings: shared),
        .testTarget(
            name: "TenancyTests",
            dependencies: [
                "Tenancy", "AccessSupport", "Admission", "ControlPlane", "PortConformance", "Leaderboards", logging,
                "Cryptography", "LoggingSupport", "ShardModel", "SigningSupport",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "KeyFetchingTests",
            dependencies: [
                "Admission", "HTTPConnections", "KeyFetching", "Tenancy", "TestSupport", nioCore, nioPosix, tls,
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            swiftSettings: shared),
        .testTarget(name: "LeaderboardsTests", dependencies: ["Leaderboards", "TestSupport"], swiftSettings: shared),
        .testTarget(name: "AdmissionTests", dependencies: ["Admission", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "PlacementTests", dependencies: ["Placement", "Leaderboards", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "RegionsTests", dependencies: ["Regions", "Leaderboards", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "GossipTests",
            dependencies: ["Gossip", "GossipSimulation", "Placement", "Leaderboards", "TestSupport"],
            swiftSettings: shared),
        .testTarget(
            name: "UDPGossipTests",
            dependencies: ["UDPGossip", "Gossip", "Placement", "Leaderboards", "TestSupport", logging] + nio,
            swiftSettings: shared),
        .testTarget(name: "RankTreesTests", dependencies: ["RankTrees", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "ShardEngineTests",
            dependencies: [
                "Leaderboards", "LogRecords", "NameRules", "Randomness", "RankTrees", "ShardEngine", "ShardModel",
                "TestSupport",
            ],
            exclude: ["Transcripts"], swiftSettings: shared),
        .testTarget(
            name: "CommitLogsTests",
            dependencies: [
                "CommitLogs", "InMemoryPorts", "Leaderboards", "LogRecords", "PortConformance", "ShardModel",
                "TestSupport", "UringLog",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "UringSocketsTests",
            dependencies: ["DirectSockets", "TaskGroups", "UringSockets", "TestSupport", logging] + nio,
            swiftSettings: shared),
        .testTarget(
            name: "CheckpointStoresTests",
            dependencies: [
                "CheckpointStores", "InMemoryPorts", "Leaderboards", "PortConformance", "RocksDBCheckpoints",
                "TestSupport",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "BackupFilesTests",
            dependencies: [
                "BackupFiles", "CheckpointStores", "CommitLogs", "InMemoryPorts", "Leaderboards", "LogRecords",
                "ShardModel", "TestSupport",
            ],
            swiftSettings: shared),
        .testTarget(name: "HostProcessTests", dependencies: ["HostProcess", "TestSupport"], swiftSettings: shared),
        .testTarget(name: "StuckThreadsTests", dependencies: ["StuckThreads"], swiftSettings: shared),
        .testTarget(name: "JSONTests", dependencies: ["JSON", "TestSupport", nioCore], swiftSettings: shared),
        .testTarget(
            name: "HTTPConventionsTests",
            dependencies: [
                "HTTPConventions", "JSON", "Leaderboards", "TestSupport",
                .product(name: "HTTPTypes", package: "swift-http-types"),
            ],
            swiftSettings: shared),
        .testTarget(
            name: "BillingTests",
            dependencies: [
                "Charges", "ControlPlane", "Feeds", "Invoices", "JSON", "Jobs", "Leaderboards", "NodeCalls",
                "PageParts", "PortConformance", "Randomness", "ShardModel", logging,
            ],
            swiftSettings: shared),
        .testTarget(
            name: "TelemetryTests", dependencies: ["OTLPExport", "Signals", "Telemetry"], swiftSettings: shared),
        .testTarget(
            name: "DocumentationTests", dependencies: ["Documentation"], swiftSettings: shared),
        .testTarget(name: "GzipTests", dependencies: ["Gzip", "TestSupport", nioCore], swiftSettings: shared),
        .testTarget(
            name: "ControlPlaneTests", dependencies: ["ControlPlane", "PortConformance", "Leaderboards"],
            swiftSettings: shared),
        .target(
            name: "PostgresSupport", dependencies: ["SQLDatabases", "TestSupport"], path: "Tests/PostgresSupport",
            swiftSettings: shared),
        .testTarget(
            name: "FeedsTests",
            dependencies: [
                "Analytics", "EventDocuments", "Feeds", "InMemoryPorts", "JSON", "Leaderboards", "LogRecords",
                "PortConformance", "ShardModel", "Sheets",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "SQLDatabasesTests",
            dependencies: [
                "Analytics", "Argon2Passwords", "Charges", "ControlPlane", "Cryptography", "EventDocuments", "Feeds",
                "HTTPConventions", "Leaderboards", "LogRecords", "Mailing", "PortConformance", "PostgresSupport",
                "Randomness", "SQLDatabases", "ShardModel", "TestSupport", "UseCases",
            ],
            exclude: ["Golden"], swiftSettings: shared),
        // Real nats-servers, and a proxy that does to connections what networks do.
        .target(
            name: "JetStreamSupport", dependencies: ["NATSClient", "TestSupport", logging] + nio,
            path: "Tests/JetStreamSupport", swiftSettings: shared),
        .target(
            name: "LogScanning",
            dependencies: [
                "Histories", "JetStreamSupport", "Leaderboards", "LogRecords", "NATSClient", "ShardModel", logging,
                nioCore,
            ],
            path: "Tests/LogScanning", swiftSettings: shared),
        .testTarget(
            name: "NATSClientTests",
            dependencies: [
                "NATSClient", "JetStreamSupport", "TestSupport", "Cryptography", "SigningSupport", logging, nioCore,
                "LoggingSupport",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "JetStreamLogTests",
            dependencies: [
                "CommitLogs", "JetStreamLog", "JetStreamSupport", "Leaderboards", "LogRecords", "NATSClient",
                "PortConformance", "ShardModel", "TaskGroups", "TestSupport", logging, nioCore, nioPosix,
            ],
            swiftSettings: shared),
        .testTarget(
            name: "NodeRuntimeTests",
            dependencies: [
                "AccessSupport", "BackupFiles", "CheckpointStores", "CommitLogs", "ControlPlane", "EventDocuments",
                "Feeds", "Histories", "InMemoryPorts", "Leaderboards", "LogRecords", "LoggingSupport", "NodeCalls",
                "NodeLink", "NodeRuntime", "Placement", "RESP", "RedisFrontend", "RegionalServices", "Regions",
                "Routing", "ShardEngine", "ShardModel", "TLSCertificates", "TestSupport", "ConnectionErrors", lifecycle,
                logging, nioCore, nioPosix,
            ],
            swiftSettings: shared),
        .testTarget(
            name: "HTTPGatewayTests",
            dependencies: [
                "AccessSupport", "Admission", "ControlPlane", "Cryptography", "EventDocuments",
                "Feeds", "Gzip",
                "HTTPConventions", "HTTPGateway", "InMemoryPorts", "JSON", "Leaderboards", "LogRecords",
                "LoggingSupport", "NodeCalls", "ShardEngine", "ShardModel", "Sheets", "SigningSupport", "Tenancy",
                "TestSupport", "UseCases", hummingbird, lifecycle, logging, nioCore, nioPosix,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "HummingbirdTesting", package: "hummingbird"),
                .product(name: "NIOEmbedded", package: "swift-nio"), .product(name: "NIOHTTP1", package: "swift-nio"),
                .product(name: "NIOHTTPTypes", package: "swift-nio-extras"),
                .product(name: "NIOTLS", package: "swift-nio"),
            ],
            swiftSettings: shared),
        .testTarget(
            name: "WatchingTests",
            dependencies: ["Leaderboards", "NodeCalls", "ShardModel", "Watching", logging, nioCore],
            swiftSettings: shared
        ),
        .testTarget(
            name: "JobsTests",
            dependencies: [
                "Analytics", "EventDocuments", "Feeds", "InMemoryPorts", "Jobs", "Leaderboards", "LogRecords",
                "LoggingSupport", "NodeCalls", "ShardEngine", "ShardModel", logging,
            ],
            swiftSettings: shared),
        .testTarget(
            name: "WebhooksTests",
            dependencies: [
                "Admission", "ControlPlane", "EventDocuments", "Feeds", "InMemoryPorts", "JSON", "Leaderboards",
                "LogRecords", "NodeCalls", "ShardModel", "TestSupport", "Webhooks", logging, nioCore,
            ],
            swiftSettings: shared),
        .testTarget(
            name: "PublicPagesTests", dependencies: ["PublicPages", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "PagePartsTests", dependencies: ["PageParts", "Leaderboards"], swiftSettings: shared),
        .testTarget(
            name: "DashboardTests", dependencies: ["Dashboard", "Leaderboards", "PageParts", "Randomness"],
            swiftSettings: shared),
        .testTarget(
            name: "AdminAPITests",
            dependencies: [
                "AdminAPI", "Admission", "Analytics", "Charges", "CommitLogs", "ControlPlane", "EventDocuments",
                "Feeds", "HTTPConventions", "InMemoryPorts", "JSON", "Leaderboards", "LogRecords", "LoggingSupport",
                "NodeCalls", "Placement", "PortConformance", "Regions", "ShardModel", "SigningSupport", "Tenancy",
                "TestSupport", "UseCases", hummingbird, logging, nioCore,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "HummingbirdTesting", package: "hummingbird"),
            ],
            swiftSettings: shared),
        // What must hold of any bytes; Tests/Fuzzing/Driver looks for such of which it does not.
        .target(
            name: "ParserProperties",
            dependencies: ["RESP", "TestSupport", nioCore],
            path: "Tests/Fuzzing/Properties", swiftSettings: shared),
        .target(
            name: "FuzzingSupport",
            dependencies: [
                "CZlib", "Cryptography", "Gzip", "HTTPConventions", "JSON", "ScoreFiles", "ScoreRows", "Tenancy",
                nioCore,
                .product(name: "HTTPTypes", package: "swift-http-types"),
                .product(name: "NIOEmbedded", package: "swift-nio"), .product(name: "NIOHTTP1", package: "swift-nio"),
            ],
            path: "Tests/Fuzzing/Support", swiftSettings: shared),
        .testTarget(name: "FuzzingTests", dependencies: ["FuzzingSupport", "TestSupport"], swiftSettings: shared),
        .testTarget(
            name: "RESPTests",
            dependencies: ["RESP", "ParserProperties", "TestSupport", nioCore],
            swiftSettings: shared),
        .testTarget(
            name: "RedisFrontendTests",
            dependencies: [
                "AccessSupport", "ControlPlane", "DirectSockets", "Leaderboards", "NodeCalls", "NodeRuntime", "RESP",
                "Randomness", "RedisFrontend", "Scripting",
                "ShardEngine", "ShardModel", "Tenancy", "TestSupport", logging, nioCore,
                .product(name: "NIOEmbedded", package: "swift-nio"),
            ],
            swiftSettings: shared),
        .testTarget(
            name: "LoadHarnessTests", dependencies: ["LoadHarness"], exclude: ["Golden"],
            swiftSettings: shared),
        .testTarget(
            name: "LaureldTests",
            dependencies: [
                "TestSupport", "PostgresSupport", "JetStreamSupport", "NATSClient", "Histories", "LogScanning",
                "Randomness",
            ],
            exclude: [
                "Dashboard/newcomer.py", "Dashboard/pages.py", "Dashboard/requirements.txt", "Quickstart/expected.py",
                "Redis/differential.py", "Billing/months.py", "Telemetry/collector.py", "Telemetry/drill.py",
                "Telemetry/panels.py", "Telemetry/requirements.txt", "Telemetry/stage.py", "Telemetry/watching.py",
                "Cluster/Growing/growing.py", "Cluster/Growing/launched.py", "Live/demo.py", "Live/public.py",
                "Redis/Programs", "Redis/random_commands.py", "Transport/swap.py", "Webhooks/receiver.py",
                "Webhooks/requirements.txt",
            ],
            swiftSettings: shared),
        .testTarget(
            name: "ObjectStorageTests",
            dependencies: [
                "Leaderboards", "ObjectStorage", "ObjectStores", "TestSupport",
                .product(name: "NIOHTTP1", package: "swift-nio"),
            ], swiftSettings: shared),
        .testTarget(name: "ScriptingTests", dependencies: ["RESP", "Scripting", nioCore], swiftSettings: shared),
        .testTarget(name: "HTTP2SessionsTests", dependencies: ["HTTP2Sessions", nioCore], swiftSettings: shared),
        .testTarget(name: "BackupArchivesTests", dependencies: ["BackupArchives"], swiftSettings: shared),
        .testTarget(
            name: "ArchitectureTests", dependencies: ["LaureldSettings", "TestSupport"], swiftSettings: shared),
    ]
)

/// What the static Foundation needs. The compiler names these only for a program whose own module imports Foundation.
let staticLibraries = [
    "CoreFoundation", "Foundation", "FoundationEssentials", "FoundationInternationalization", "_FoundationCShims",
    "_FoundationCollections", "_FoundationICU", "BlocksRuntime", "dispatch", "swiftSynchronization", "swiftCore",
    "stdc++", "m",
]
let staticLinking = (["--start-group"] + staticLibraries.map { "-l" + $0 } + ["--end-group"]).flatMap {
    ["-Xlinker", $0]
}

/// Modules that only pass a person's requests on to others. Optimising them would take four fifths of their build time
/// (docs/decisions/0051). Work for each score, row or key belongs elsewhere.
let cold = ["laurel", "AdminAPI", "Dashboard", "LaureldSettings", "OpenIDConnect", "StripePayments"]

for target in package.targets {
    if cold.contains(target.name) {
        target.swiftSettings?.append(.unsafeFlags(["-Onone"], .when(configuration: .release)))
    }
    if target.type == .executable {
        // With Swift's libraries in the program, calls to them are shorter, and it runs where Swift isn't installed.
        // `--static-swift-stdlib` would also apply to the tests, and Swift Testing has no static library.
        target.swiftSettings?.append(.unsafeFlags(["-static-stdlib"], .when(configuration: .release)))
        target.linkerSettings = [.unsafeFlags(["-static-stdlib"] + staticLinking, .when(configuration: .release))]
    } else if target.isTest || target.name.hasSuffix("Support") || target.name == "PortConformance" {
        // Optimising test code takes longer than running it, and a separate job for the module would expand macros twice.
        let flags = ["-Onone", "-Xfrontend", "-gnone", "-no-emit-module-separately-wmo"]
        let indexing = target.isTest ? ["-index-ignore-system-modules"] : []
        target.swiftSettings?.append(.unsafeFlags(flags + indexing, .when(configuration: .release)))
    }
}

// No test runs the benchmarks, and the SDK's tests build its package. So `make test` leaves both to `make check`.
if Context.environment["LAUREL_BENCHMARKS"] == "0" {
    let unused = ["laurel-bench", "laurel-gossip", "laurel-bare-handler", "LaurelClient"]
    package.targets.removeAll { unused.contains($0.name) }
    package.products.removeAll { unused.contains($0.name) }
}

// `make fuzz` sets it, and what the fuzzer needs of the compiler: nothing else can be built that way.
if Context.environment["LAUREL_FUZZ"] == "1" {
    package.targets.append(
        .executableTarget(
            name: "laurel-fuzz", dependencies: ["FuzzingSupport", "ParserProperties"], path: "Tests/Fuzzing/Driver",
            swiftSettings: shared + [.unsafeFlags(["-parse-as-library"])]))
}

// All test targets are linked into one program, so a quick run of some must leave the others out.
if let chosen = Context.environment["LAUREL_TESTS"]?.split(separator: " ").map(String.init) {
    package.targets.removeAll { $0.isTest && !chosen.contains($0.name) }
}
