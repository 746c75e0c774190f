// swift-tools-version: 6.2
// Each line names a target and then the modules that it imports. docs/ARCHITECTURE.md says what each one holds, and
// Tests/ArchitectureTests checks the lists and the layers.
import PackageDescription

let libraries: [(repository: String, version: Version, products: [String])] = [
    (
        "apple/swift-nio", "2.101.2",
        ["NIOConcurrencyHelpers", "NIOCore", "NIOEmbedded", "NIOHTTP1", "NIOPosix", "NIOTLS"]
    ),
    ("apple/swift-nio-extras", "1.35.2", ["NIOExtras", "NIOHTTPTypes", "NIOHTTPTypesHTTP1"]),
    ("apple/swift-nio-ssl", "2.37.6", ["NIOSSL"]),
    ("apple/swift-log", "1.16.2", ["Logging"]),
    ("apple/swift-collections", "1.6.0", ["DequeModule", "HeapModule"]),
    ("apple/swift-argument-parser", "1.8.2", ["ArgumentParser"]),
    ("apple/swift-http-types", "1.8.0", ["HTTPTypes"]),
    ("swift-server/swift-service-lifecycle", "2.13.0", ["ServiceLifecycle", "UnixSignals"]),
    ("hummingbird-project/hummingbird", "2.28.1", ["HummingbirdCore"]),
    ("jpsim/Yams", "6.2.2", ["Yams"]),
    ("HdrHistogram/hdrhistogram-swift", "0.2.0", ["Histogram"]),
]

/// C libraries: a module map, or a thin shim and what it links.
let system: [Target] = [
    headers("CExpat"), headers("CLibcrypto"), headers("CNghttp2"), headers("CPasswords"), headers("CPostgres"),
    headers("CQREncode"), headers("CRocksDB"), headers("CSQLite"), headers("CZip"), headers("CZlib"),
    shim("CCommit"), shim("CCurl", links: "curl", "ssl", "crypto"), shim("CIntrinsics"), shim("CPages"),
    shim("CLua", links: "lua5.4", "crypto", "m"), shim("CThreads", links: "z"), shim("CUring", links: "uring"),
]

let modules: [Target] = [
    target("Sources/Core/Admission", "CIntrinsics", "Leaderboards"),
    target("Sources/Core/Billing", "Cryptography", "Formats", "Leaderboards", "PageParts"),
    target("Sources/Core/ClusterTopology", "DequeModule", "Leaderboards", "Randomness"),
    target("Sources/Core/Codecs", "CNghttp2", "CQREncode", "CZlib", "DequeModule", "NIOCore"),
    target("Sources/Core/Cryptography", "CIntrinsics", "CLibcrypto"),
    target("Sources/Core/Documentation", "Codecs", "Cryptography", "ManualFiles", "PageParts"),
    target("Sources/Core/Events", "Cryptography", "Formats", "Leaderboards", "ShardModel"),
    target("Sources/Core/Formats", "CIntrinsics", "HTTPTypes", "Leaderboards", "NIOCore"),
    target("Sources/Core/Leaderboards"),
    target("Sources/Core/ManualFiles"),
    target("Sources/Core/NameRules"),
    target("Sources/Core/PageParts", "CPages", "Cryptography", "Leaderboards", "ShardModel"),
    target("Sources/Core/Randomness"),
    target("Sources/Core/RankTrees", "CIntrinsics"),
    target("Sources/Core/RedisProtocol", "CIntrinsics", "CLua", "NIOCore"),
    target(
        "Sources/Core/ShardEngine", "CIntrinsics", "Cryptography", "DequeModule", "Leaderboards", "NameRules",
        "RankTrees", "ShardModel"),
    target("Sources/Core/ShardModel", "CIntrinsics", "Cryptography", "Leaderboards"),

    target("Sources/Ports/AsyncIO", "Admission", "NIOCore", "NIOPosix"),
    target("Sources/Ports/ControlPlane", "Billing", "Cryptography", "Leaderboards"),
    target("Sources/Ports/EventHistories", "Events", "Formats", "Leaderboards", "ShardModel"),
    target("Sources/Ports/StoragePorts", "Formats", "Leaderboards", "ShardModel"),
    target("Sources/Ports/Telemetry", "CThreads", "Logging", "Randomness"),

    target(
        "Sources/Adapters/BackupStorage", "Admission", "AsyncIO", "CIntrinsics", "Cryptography", "CurlClients",
        "Leaderboards", "NIOPosix", "Randomness", "ShardEngine", "ShardModel", "StoragePorts"),
    target(
        "Sources/Adapters/ControlDatabase", "Billing", "CLibcrypto", "CPasswords", "ControlPlane", "Leaderboards",
        "SQLDatabases"),
    target(
        "Sources/Adapters/CurlClients", "Admission", "AsyncIO", "CCurl", "Codecs", "ControlPlane", "Formats",
        "Leaderboards", "Logging", "Randomness", "ServiceLifecycle", "Telemetry"),
    target("Sources/Adapters/HostProcess", "CCommit", "CThreads", "Leaderboards", "Logging", "NIOCore"),
    target(
        "Sources/Adapters/Importers", "AsyncIO", "CExpat", "CZip", "Codecs", "Cryptography", "Formats", "Leaderboards",
        "NIOCore", "NIOPosix", "NIOSSL", "RedisProtocol", "ShardModel", "StoragePorts"),
    target(
        "Sources/Adapters/LocalStorage", "AsyncIO", "CIntrinsics", "CRocksDB", "CUring", "Leaderboards", "ShardModel",
        "StoragePorts"),
    target(
        "Sources/Adapters/NATS", "AsyncIO", "Cryptography", "EventHistories", "Events", "Formats", "HeapModule",
        "Leaderboards", "Logging", "NIOCore", "NIOPosix", "NIOSSL", "NIOTLS", "Randomness", "ShardModel", "StoragePorts"
    ),
    target(
        "Sources/Adapters/SQLDatabases", "AsyncIO", "CPostgres", "CSQLite", "Codecs", "ControlPlane", "Cryptography",
        "DequeModule", "EventHistories", "Events", "Formats", "Leaderboards", "NIOCore", "Randomness", "ShardModel",
        "Telemetry"),
    target(
        "Sources/Adapters/Sockets", "AsyncIO", "CUring", "ClusterTopology", "Cryptography", "Logging", "NIOCore",
        "NIOPosix", "NIOSSL", "ServiceLifecycle", "Telemetry"),
    target(
        "Sources/Adapters/StripePayments", "AsyncIO", "Billing", "ControlPlane", "Cryptography", "Formats",
        "Leaderboards"),

    target(
        "Sources/Runtime/AdminUseCases", "Admission", "Billing", "ClusterTopology", "ControlPlane", "Cryptography",
        "EventHistories", "Events", "Formats", "Leaderboards", "Logging", "NameRules", "NodeCalls", "ShardModel",
        "StoragePorts", "Tenancy", "UseCases"),
    target(
        "Sources/Runtime/HTTPServing", "Formats", "HTTPTypes", "HummingbirdCore", "Leaderboards", "Logging", "NIOCore",
        "NIOHTTP1", "NIOHTTPTypes", "NIOHTTPTypesHTTP1", "NIOPosix", "NIOSSL", "NIOTLS", "NodeCalls", "ServiceLifecycle"
    ),
    target(
        "Sources/Runtime/IdentityProviders", "Admission", "AsyncIO", "Cryptography", "Leaderboards", "PageParts",
        "Tenancy"),
    target(
        "Sources/Runtime/Jobs", "Billing", "ControlPlane", "Cryptography", "EventHistories", "Events", "Formats",
        "Leaderboards", "Logging", "NodeCalls", "ServiceLifecycle", "ShardModel", "Telemetry"),
    target(
        "Sources/Runtime/NodeCalls", "AsyncIO", "ClusterTopology", "EventHistories", "Events", "Leaderboards",
        "NIOConcurrencyHelpers", "NIOCore", "NIOPosix", "NameRules", "Randomness", "ShardEngine", "ShardModel",
        "StoragePorts"),
    target(
        "Sources/Runtime/NodeRuntime", "AsyncIO", "ClusterTopology", "EventHistories", "Events", "Leaderboards",
        "Logging", "NIOCore", "NIOPosix", "NodeCalls", "Randomness", "ServiceLifecycle", "ShardEngine", "ShardModel",
        "StoragePorts", "Telemetry"),
    target(
        "Sources/Runtime/Routing", "AsyncIO", "ClusterTopology", "Leaderboards", "Logging", "NodeCalls", "NodeRuntime",
        "Randomness", "ServiceLifecycle", "ShardEngine", "ShardModel", "StoragePorts", "Telemetry"),
    target(
        "Sources/Runtime/Tenancy", "Admission", "AsyncIO", "ControlPlane", "Cryptography", "Formats", "Leaderboards",
        "Logging", "NIOCore", "NameRules", "ServiceLifecycle", "ShardModel", "Telemetry"),
    target(
        "Sources/Runtime/UseCases", "Admission", "AsyncIO", "Codecs", "ControlPlane", "Cryptography", "EventHistories",
        "Events",
        "Formats", "Leaderboards", "Logging", "NIOCore", "NameRules", "NodeCalls", "ServiceLifecycle", "ShardModel",
        "Tenancy"),

    target(
        "Sources/Services/AdminAPI", "AdminUseCases", "Admission", "Billing", "ClusterTopology", "Codecs",
        "ControlPlane", "Cryptography", "Documentation", "EventHistories", "Events", "Formats", "HTTPServing",
        "HTTPTypes", "HummingbirdCore", "Leaderboards", "Logging", "NIOCore", "NodeCalls", "PageParts",
        "ServiceLifecycle", "ShardModel", "StoragePorts", "Telemetry", "Tenancy", "UseCases"),
    target(
        "Sources/Services/Dashboard", "AdminUseCases", "Admission", "AsyncIO", "Billing", "ClusterTopology", "Codecs",
        "ControlPlane", "Cryptography", "EventHistories", "Events", "Formats", "HTTPServing", "HTTPTypes",
        "HummingbirdCore", "IdentityProviders", "Leaderboards", "Logging", "NIOCore", "NodeCalls", "PageParts",
        "ShardModel", "StoragePorts", "Telemetry", "Tenancy", "UseCases"),
    target(
        "Sources/Services/HTTPGateway", "Admission", "AsyncIO", "Codecs", "ControlPlane", "Cryptography",
        "Documentation", "EventHistories", "Events", "Formats", "HTTPServing", "HTTPTypes", "HummingbirdCore",
        "Leaderboards", "Logging", "NIOCore", "NIOHTTP1", "NIOPosix", "NIOSSL", "NameRules", "NodeCalls",
        "ServiceLifecycle", "ShardEngine", "ShardModel", "Telemetry", "Tenancy", "UseCases"),
    target(
        "Sources/Services/NodeLink", "AsyncIO", "ClusterTopology", "Leaderboards", "Logging", "NIOCore", "NIOExtras",
        "NIOPosix", "NIOSSL", "NodeCalls", "Randomness", "RedisProtocol", "ServiceLifecycle", "ShardModel"),
    target(
        "Sources/Services/PublicPages", "ControlPlane", "Cryptography", "Documentation", "Events", "Formats",
        "Leaderboards", "NodeCalls", "PageParts", "ShardModel", "UseCases"),
    target(
        "Sources/Services/RedisFrontend", "Admission", "AsyncIO", "ControlPlane", "Leaderboards", "Logging", "NIOCore",
        "NIOExtras", "NIOPosix", "NIOSSL", "NodeCalls", "Randomness", "RedisProtocol", "ServiceLifecycle",
        "ShardEngine", "ShardModel", "Telemetry", "Tenancy"),
    target(
        "Sources/Services/Webhooks", "Admission", "AsyncIO", "ControlPlane", "DequeModule", "EventHistories", "Events",
        "Formats", "HeapModule", "Jobs", "Leaderboards", "Logging", "NodeCalls", "ServiceLifecycle", "ShardModel",
        "Telemetry"),

    target(
        "Sources/Assembly/BackupArchives", "AsyncIO", "BackupStorage", "ControlPlane", "Cryptography", "EventHistories",
        "HostProcess", "Jobs", "Leaderboards", "Logging", "NodeCalls", "NodeRuntime", "NodeSettings",
        "ServiceLifecycle", "ShardModel", "StoragePorts", "Telemetry"),
    target(
        "Sources/Assembly/BackupTools", "AdminUseCases", "BackupArchives", "BackupStorage", "ControlDatabase",
        "ControlPlane", "Cryptography", "EventHistories", "Events", "Leaderboards", "LocalStorage", "Logging", "NATS",
        "NodeCalls", "NodeRuntime", "NodeSettings", "NodeStorage", "SQLDatabases", "ShardEngine", "ShardModel",
        "StoragePorts", "Tenancy", "UseCases"),
    target(
        "Sources/Assembly/Clustering", "AdminUseCases", "ClusterTopology", "ControlPlane", "Cryptography",
        "HostProcess", "Jobs", "Leaderboards", "Logging", "NIOPosix", "NodeCalls", "NodeRuntime", "NodeSettings",
        "ServiceLifecycle", "ShardModel", "Sockets", "Telemetry", "Tenancy"),
    target(
        "Sources/Assembly/NodeSettings", "Admission", "ClusterTopology", "ControlPlane", "HTTPTypes", "HostProcess",
        "Leaderboards", "Logging", "NATS", "StoragePorts", "Yams"),
    target(
        "Sources/Assembly/NodeStorage", "AdminUseCases", "ControlDatabase", "ControlPlane", "Cryptography",
        "EventHistories", "Leaderboards", "LocalStorage", "Logging", "NATS", "NodeCalls", "NodeRuntime", "NodeSettings",
        "SQLDatabases", "StoragePorts", "Tenancy"),

    target(
        "Sources/Executables/laurel", "ArgumentParser", "AsyncIO", "BackupArchives", "BackupStorage", "ControlDatabase",
        "ControlPlane", "Cryptography", "CurlClients", "Events", "Formats", "HostProcess", "Importers", "Leaderboards",
        "NATS",
        "NIOCore", "NIOSSL", "NodeCalls", "NodeRuntime", "NodeSettings", "RedisFrontend", "SQLDatabases", "ShardModel"),
    target(
        "Sources/Executables/laureld", "AdminAPI", "AdminUseCases", "Admission", "ArgumentParser", "AsyncIO",
        "BackupArchives", "BackupStorage", "BackupTools", "Billing", "ClusterTopology", "Clustering", "ControlDatabase",
        "ControlPlane", "CurlClients", "Dashboard", "EventHistories", "HTTPGateway", "HTTPServing", "HostProcess",
        "IdentityProviders", "Importers", "Jobs", "Leaderboards", "LocalStorage", "Logging", "NATS", "NIOCore",
        "NIOPosix", "NodeCalls", "NodeLink", "NodeRuntime", "NodeSettings", "NodeStorage", "PublicPages",
        "RedisFrontend", "Routing", "SQLDatabases", "ServiceLifecycle", "ShardEngine", "ShardModel", "Sockets",
        "StoragePorts", "StripePayments", "Telemetry", "Tenancy", "UnixSignals", "UseCases", "Webhooks"),
]

let loadTools: [Target] = [
    target("loadtest/GossipSimulation", "ClusterTopology", "HeapModule", "Randomness"),
    target("loadtest/LoadHarness", "CEpoll", "Cryptography", "DequeModule", "Histogram", "Randomness", "Yams"),
    target("loadtest/laurel-bare-handler", "NIOCore", "NIOPosix"),
    target(
        "loadtest/laurel-bench", "Leaderboards", "LocalStorage", "Randomness", "RankTrees", "ShardEngine", "ShardModel",
        "StoragePorts"),
    target("loadtest/laurel-gossip", "ClusterTopology", "GossipSimulation", "Leaderboards"),
    target("loadtest/laurel-load", "ArgumentParser", "HostProcess", "LoadHarness"),
]

let tests: [Target] = [
    target("Tests/AccessSupport", "Admission", "ControlPlane", "Leaderboards", "Logging", "PortConformance", "Tenancy"),
    target(
        "Tests/Fuzzing/FuzzingSupport", "CZlib", "Codecs", "Cryptography", "Formats", "HTTPTypes", "Importers",
        "NIOCore", "NIOEmbedded", "NIOHTTP1", "Tenancy"),
    target("Tests/Fuzzing/ParserProperties", "NIOCore", "RedisProtocol", "TestSupport"),
    target(
        "Tests/HTTPSupport", "HTTPTypes", "Logging", "NIOCore", "NIOHTTP1", "NIOHTTPTypesHTTP1", "NIOPosix",
        "ServiceLifecycle"),
    target("Tests/Histories"),
    target("Tests/InMemoryPorts", "EventHistories", "Events", "Leaderboards", "ShardModel", "StoragePorts"),
    target("Tests/JetStreamSupport", "Logging", "NATS", "NIOCore", "NIOPosix", "TestSupport"),
    target(
        "Tests/LogScanning", "Histories", "JetStreamSupport", "Leaderboards", "Logging", "NATS", "NIOCore",
        "ShardModel",
        "TestSupport"),
    target("Tests/LoggingSupport", "Logging"),
    target(
        "Tests/PortConformance", "Billing", "ControlPlane", "EventHistories", "Events", "InMemoryPorts", "Leaderboards",
        "Randomness", "ShardModel", "StoragePorts"),
    target("Tests/PostgresSupport", "SQLDatabases", "TestSupport"),
    target("Tests/SigningSupport", "CLibcrypto", "Cryptography"),
    target("Tests/TestSupport", "Randomness"),
    target(
        "Tests/AdminAPITests", "AdminAPI", "AdminUseCases", "Admission", "Billing", "ClusterTopology", "ControlPlane",
        "EventHistories", "Events", "Formats", "HTTPServing", "HTTPSupport", "HTTPTypes", "InMemoryPorts",
        "Leaderboards", "Logging", "LoggingSupport", "NIOCore", "NodeCalls", "PortConformance", "ShardModel",
        "SigningSupport", "StoragePorts", "Tenancy", "TestSupport", "UseCases"),
    target("Tests/AdmissionTests", "Admission", "TestSupport"),
    target("Tests/ArchitectureTests", "NodeSettings", "TestSupport"),
    target("Tests/AsyncIOTests", "AsyncIO"),
    target("Tests/BackupArchivesTests", "BackupArchives"),
    target(
        "Tests/BackupStorageTests", "BackupStorage", "InMemoryPorts", "Leaderboards", "ShardModel", "StoragePorts",
        "TestSupport"),
    target(
        "Tests/BillingTests", "Billing", "ControlPlane", "EventHistories", "Formats", "Jobs", "Leaderboards", "Logging",
        "NodeCalls", "PageParts", "PortConformance", "Randomness", "ShardModel"),
    target(
        "Tests/CheckpointStoresTests", "InMemoryPorts", "Leaderboards", "LocalStorage", "PortConformance",
        "StoragePorts", "TestSupport"),
    target("Tests/ClusterTopologyTests", "ClusterTopology", "GossipSimulation", "Leaderboards", "TestSupport"),
    target("Tests/CodecsTests", "Codecs", "NIOCore", "TestSupport"),
    target(
        "Tests/CommitLogsTests", "InMemoryPorts", "Leaderboards", "LocalStorage", "PortConformance", "ShardModel",
        "StoragePorts", "TestSupport"),
    target("Tests/ControlPlaneTests", "ControlPlane", "Leaderboards", "PortConformance"),
    target("Tests/CryptographyTests", "Cryptography", "SigningSupport", "TestSupport"),
    target("Tests/CurlClientsTests", "Admission", "AsyncIO", "CurlClients", "TestSupport"),
    target("Tests/DashboardTests", "Dashboard", "Leaderboards", "PageParts", "Randomness"),
    target("Tests/DocumentationTests", "Documentation"),
    target(
        "Tests/EventHistoriesTests", "EventHistories", "Events", "Formats", "InMemoryPorts", "Leaderboards",
        "PortConformance", "ShardModel"),
    target("Tests/FormatsTests", "Formats", "HTTPTypes", "Leaderboards", "NIOCore", "TestSupport"),
    target("Tests/FuzzingTests", "FuzzingSupport", "TestSupport"),
    target(
        "Tests/HTTPGatewayTests", "AccessSupport", "Admission", "Codecs", "ControlPlane", "Cryptography",
        "EventHistories", "Events", "Formats", "HTTPGateway", "HTTPServing", "HTTPSupport", "HTTPTypes",
        "InMemoryPorts", "Leaderboards", "Logging", "LoggingSupport", "NIOCore", "NIOEmbedded", "NIOHTTP1",
        "NIOHTTPTypes", "NIOPosix", "NIOTLS", "NodeCalls", "ShardEngine", "ShardModel", "SigningSupport", "Tenancy",
        "TestSupport", "UseCases"),
    target("Tests/HistoriesTests", "Histories", "TestSupport"),
    target("Tests/HostProcessTests", "HostProcess", "TestSupport"),
    target(
        "Tests/IdentityProvidersTests", "Admission", "AsyncIO", "CurlClients", "IdentityProviders", "NIOCore",
        "NIOHTTP1", "NIOPosix", "NIOSSL", "Tenancy", "TestSupport"),
    target(
        "Tests/JetStreamLogTests", "AsyncIO", "Formats", "JetStreamSupport", "Leaderboards", "Logging", "NATS",
        "NIOCore", "NIOPosix", "PortConformance", "ShardModel", "StoragePorts", "TestSupport"),
    target(
        "Tests/JobsTests", "EventHistories", "Events", "InMemoryPorts", "Jobs", "Leaderboards", "Logging",
        "LoggingSupport", "NodeCalls", "ShardEngine", "ShardModel"),
    target(
        "Tests/LaureldTests", "Histories", "JetStreamSupport", "LogScanning", "NATS", "PostgresSupport", "Randomness",
        "TestSupport"),
    target("Tests/LeaderboardsTests", "Leaderboards", "TestSupport"),
    target("Tests/LoadHarnessTests", "LoadHarness"),
    target(
        "Tests/NATSClientTests", "Cryptography", "JetStreamSupport", "Logging", "LoggingSupport", "NATS", "NIOCore",
        "SigningSupport", "TestSupport"),
    target(
        "Tests/NodeRuntimeTests", "AccessSupport", "AsyncIO", "BackupStorage", "ClusterTopology", "ControlPlane",
        "EventHistories", "Events", "Histories", "InMemoryPorts", "Leaderboards", "Logging", "LoggingSupport",
        "NIOCore", "NIOPosix", "NodeCalls", "NodeLink", "NodeRuntime", "RedisFrontend", "RedisProtocol", "Routing",
        "ServiceLifecycle", "ShardEngine", "ShardModel", "Sockets", "StoragePorts", "Telemetry", "TestSupport"),
    target("Tests/PagePartsTests", "Leaderboards", "PageParts"),
    target("Tests/PublicPagesTests", "PublicPages", "TestSupport"),
    target("Tests/RandomnessTests", "Randomness"),
    target("Tests/RankTreesTests", "CIntrinsics", "RankTrees", "TestSupport"),
    target(
        "Tests/RedisFrontendTests", "AccessSupport", "AsyncIO", "ControlPlane", "Leaderboards", "Logging", "NIOCore",
        "NIOEmbedded", "NodeCalls", "NodeRuntime", "Randomness", "RedisFrontend", "RedisProtocol", "ShardEngine",
        "ShardModel", "Tenancy", "TestSupport"),
    target("Tests/RedisProtocolTests", "NIOCore", "ParserProperties", "RedisProtocol", "TestSupport"),
    target(
        "Tests/SQLDatabasesTests", "AdminUseCases", "Billing", "ControlDatabase", "ControlPlane", "Cryptography",
        "EventHistories", "Events", "Formats", "Leaderboards", "PortConformance", "PostgresSupport", "Randomness",
        "SQLDatabases", "ShardModel", "TestSupport", "UseCases"),
    target(
        "Tests/ShardEngineTests", "Cryptography", "Leaderboards", "NameRules", "Randomness", "RankTrees", "ShardEngine",
        "ShardModel", "TestSupport"),
    target(
        "Tests/SocketsTests", "AsyncIO", "ClusterTopology", "Leaderboards", "Logging", "NIOCore", "NIOPosix", "Sockets",
        "TestSupport"),
    target("Tests/StuckThreadsTests", "HostProcess"),
    target("Tests/TelemetryTests", "CurlClients", "Logging", "Telemetry"),
    target(
        "Tests/TenancyTests", "AccessSupport", "Admission", "ControlPlane", "Cryptography", "Leaderboards", "Logging",
        "LoggingSupport", "PortConformance", "ShardModel", "SigningSupport", "Tenancy"),
    target("Tests/WatchingTests", "Leaderboards", "Logging", "NIOCore", "NodeCalls", "ShardModel", "UseCases"),
    target(
        "Tests/WebhooksTests", "Admission", "AsyncIO", "ControlPlane", "CurlClients", "EventHistories", "Events",
        "Formats", "InMemoryPorts", "Leaderboards", "Logging", "NodeCalls", "ShardModel", "TestSupport", "Webhooks"),
]

/// Files in a target's folder that aren't its sources.
let excluded: [String: [String]] = [
    "PageParts": ["Files"], "ShardEngineTests": ["Transcripts"], "SQLDatabasesTests": ["Golden"],
    "LoadHarnessTests": ["Golden"],
    "LaureldTests": [
        "Billing/months.py", "Cluster/Growing/growing.py", "Cluster/Growing/launched.py", "Dashboard/newcomer.py",
        "Dashboard/pages.py", "Dashboard/requirements.txt", "Live/demo.py", "Live/public.py", "Quickstart/expected.py",
        "Redis/Programs", "Redis/command_table.py", "Redis/differential.py", "Redis/random_commands.py",
        "Telemetry/collector.py",
        "Telemetry/panels.py", "Telemetry/requirements.txt",
        "Transport/swap.py", "Webhooks/receiver.py", "Webhooks/requirements.txt",
    ],
]

/// Modules that aren't optimised, which saves most of their build time (docs/decisions/0051). Work for each
/// score, row or byte belongs elsewhere.
let cold: Set<String> = [
    "AdminAPI", "AdminUseCases", "Billing", "ControlDatabase", "Dashboard", "IdentityProviders", "NodeSettings",
    "NodeStorage", "StripePayments", "laurel", "laurel-load", "laureld",
]

/// Modules that own raw memory: every unsafe expression is marked as such.
let rawMemory: Set<String> = [
    "Codecs", "ControlDatabase", "Cryptography", "CurlClients", "LocalStorage", "RankTrees", "RedisProtocol",
    "SQLDatabases", "Sockets",
]

/// What simulations and models run millions of times. `make check` optimises these too, and keeps a debug build's checks.
let simulated: Set<String> = rawMemory.subtracting(cold).union([
    "Admission", "Billing", "ClusterTopology", "Events", "Formats", "GossipSimulation", "Histories", "InMemoryPorts",
    "Leaderboards", "LoadHarness", "NodeCalls", "NodeRuntime", "Randomness", "Routing", "ShardEngine", "ShardModel",
    "StoragePorts",
])

/// `make check` sets it. A setting rather than a flag, because flags also reach the libraries.
let strict: [SwiftSetting] = Context.environment["LAUREL_STRICT"] == "1" ? [.treatAllWarnings(as: .error)] : []

/// `make package` sets it. No tests link that build, and it must be small, which unoptimised code isn't.
let isPackage: Bool = Context.environment["LAUREL_PACKAGE"] == "1"

let features: [SwiftSetting] = [
    "ExistentialAny", "InferIsolatedConformances", "InternalImportsByDefault", "MemberImportVisibility",
    "NonisolatedNonsendingByDefault",
].map { .enableUpcomingFeature($0) }

/// What the static Foundation needs. The compiler names these only for a program whose own module imports Foundation.
let staticLibraries: [String] = [
    "--start-group", "-lCoreFoundation", "-lFoundation", "-lFoundationEssentials", "-lFoundationInternationalization",
    "-l_FoundationCShims", "-l_FoundationCollections", "-l_FoundationICU", "-lBlocksRuntime", "-ldispatch",
    "-lswiftSynchronization", "-lswiftCore", "-lstdc++", "-lm", "--end-group", "--no-export-dynamic",
].flatMap { ["-Xlinker", $0] }

/// Each start reads 200,000 relocations, which take 4 MB unless they are packed. That needs glibc 2.36, as in Debian 12.
let packedRelocations: [String] = isPackage ? [] : ["-Xlinker", "-z", "-Xlinker", "pack-relative-relocs"]

for target in modules + loadTools + tests {
    // Checks of exclusive access cost a twentieth of a command's time, so only debug builds have them. Tests link the
    // same modules as the programs, so that everything is compiled once.
    var release: [String] = ["-enforce-exclusivity=unchecked"]
    if target.type != .executable, !isPackage { release.append("-enable-testing") }
    var settings: [SwiftSetting] = features + strict
    if cold.contains(target.name) { release += [isPackage ? "-Osize" : "-Onone", "-no-emit-module-separately-wmo"] }
    if rawMemory.contains(target.name) { settings.append(.strictMemorySafety()) }
    if simulated.contains(target.name), !strict.isEmpty {
        let flags = ["-O", "-wmo", "-disable-batch-mode", "-num-threads", "2", "-assert-config", "Debug"]
        settings.append(.unsafeFlags(flags, .when(configuration: .debug)))
    }
    if target.type == .executable {
        // With Swift's libraries in the program, calls to them are shorter, and it runs where Swift isn't installed.
        // `--static-swift-stdlib` would also apply to the tests, and Swift Testing has no static library.
        release.append("-static-stdlib")
        let linking = ["-static-stdlib"] + staticLibraries + packedRelocations
        target.linkerSettings = [.unsafeFlags(linking, .when(configuration: .release))]
    } else if target.isTest || target.name.hasSuffix("Support") || target.name == "PortConformance" {
        // Optimising test code takes longer than running it, and a separate job for the module would expand macros twice.
        release += ["-Onone", "-Xfrontend", "-gnone", "-no-emit-module-separately-wmo"]
        if target.isTest { release.append("-index-ignore-system-modules") }
    }
    // `make quick` indexes nothing else, but SwiftPM searches the index for tests.
    if target.isTest, let store = Context.environment["LAUREL_INDEX_STORE"] {
        settings.append(.unsafeFlags(["-index-store-path", store, "-index-ignore-system-modules"]))
    }
    if target.name == "NameRules" { target.linkerSettings = [.linkedLibrary("_FoundationICU")] }
    if target.name == "ManualFiles" { target.plugins = ["EmbedManual"] }
    target.swiftSettings = settings + [.unsafeFlags(release, .when(configuration: .release))]
    target.exclude = excluded[target.name] ?? []
}

let others: [Target] = [
    .target(name: "LaurelClient", path: "sdks/swift/Sources/LaurelClient", swiftSettings: strict),
    .target(name: "Programs", dependencies: ["laurel", "laureld"], path: "deploy/Programs"),
    .target(name: "CEpoll", path: "loadtest/CEpoll"),
    .plugin(name: "EmbedManual", capability: .buildTool(), path: "docs", sources: ["site/EmbedManual.swift"]),
]

let package = Package(
    name: "laurel",
    // For LaurelClient. The server runs on Linux.
    platforms: [.iOS(.v16), .macOS(.v13), .tvOS(.v16), .watchOS(.v9)],
    // SwiftPM adds the programs by itself. If they were listed, the SDK's users would fetch the server's libraries.
    products: [.library(name: "LaurelClient", targets: ["LaurelClient"])],
    dependencies: libraries.map { repository, version, _ in
        // Hummingbird's default traits bring swift-configuration, which Laurel doesn't use.
        let traits: Set<Package.Dependency.Trait> = repository.hasSuffix("/hummingbird") ? [] : [.defaults]
        return .package(url: "https://github.com/\(repository).git", from: version, traits: traits)
    },
    targets: [system, modules, loadTools, tests, others].flatMap { $0 }
)

// No test runs the benchmarks, and the SDK's tests build its package. So `make test` leaves both to `make check`.
if Context.environment["LAUREL_BENCHMARKS"] == "0" {
    let unused = ["laurel-bench", "laurel-gossip", "laurel-bare-handler", "LaurelClient", "Programs"]
    package.targets.removeAll { unused.contains($0.name) }
    package.products.removeAll { unused.contains($0.name) }
}

// `make fuzz` sets it, along with compiler flags with which nothing else can be built.
if Context.environment["LAUREL_FUZZ"] == "1" {
    package.targets.append(
        .executableTarget(
            name: "laurel-fuzz", dependencies: ["FuzzingSupport", "ParserProperties"], path: "Tests/Fuzzing/Driver",
            swiftSettings: features + [.unsafeFlags(["-parse-as-library"])]))
}

// All test targets are linked into one program, so a quick run of some must leave the others out.
if let chosen = Context.environment["LAUREL_TESTS"]?.split(separator: " ").map(String.init) {
    package.targets.removeAll { $0.isTest && !chosen.contains($0.name) }
}

func headers(_ name: String) -> Target { .systemLibrary(name: name, path: "Sources/System/\(name)") }

func shim(_ name: String, links: String...) -> Target {
    .target(name: name, path: "Sources/System/\(name)", linkerSettings: links.map { .linkedLibrary($0) })
}

/// A Swift target, named like its folder. Programs begin with `laurel`, and test targets end with `Tests`.
@MainActor func target(_ path: String, _ imports: String...) -> Target {
    func lastPart(of path: String) -> String { String(path.split(separator: "/").last ?? "") }
    let name = lastPart(of: path)
    let dependencies = imports.map { module -> Target.Dependency in
        let library = libraries.first { $0.products.contains(module) }
        return library.map { .product(name: module, package: lastPart(of: $0.repository)) } ?? .target(name: module)
    }
    if name.hasPrefix("laurel") { return .executableTarget(name: name, dependencies: dependencies, path: path) }
    if name.hasSuffix("Tests") { return .testTarget(name: name, dependencies: dependencies, path: path) }
    return .target(name: name, dependencies: dependencies, path: path)
}
