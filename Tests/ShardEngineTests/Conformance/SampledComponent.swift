import ShardModel

@testable import ShardEngine

/// Every component joins the suite by conforming.
protocol SampledComponent {
    static var samples: [any StateSample] { get }
}

extension Adoptions: SampledComponent {
    static var samples: [any StateSample] { [AdoptionSample(), AdoptionSample(isInherited: true)] }
}

extension AtomicSubmissions: SampledComponent {
    static var samples: [any StateSample] { [TransactionSample()] }
}

extension Attachments: SampledComponent {
    static var samples: [any StateSample] { [AttachmentSample()] }
}

extension Bans: SampledComponent {
    static var samples: [any StateSample] { [LeaderboardBanSample(), ProjectBanSample()] }
}

extension Claims: SampledComponent {
    static var samples: [any StateSample] { [ClaimSample()] }
}

extension CrossShardTransactions: SampledComponent {
    static var samples: [any StateSample] { [CrossShardTransactionSample()] }
}

extension DimensionValues: SampledComponent {
    static var samples: [any StateSample] { [DimensionValueSample()] }
}

extension Drafts: SampledComponent {
    static var samples: [any StateSample] { [DraftSample()] }
}

extension ErasureLog: SampledComponent {
    static var samples: [any StateSample] { [ErasureLogSample()] }
}

extension Exports: SampledComponent {
    static var samples: [any StateSample] { [RankingExportSample()] }
}

extension Groups: SampledComponent {
    static var samples: [any StateSample] { [ClanSample()] }
}

extension IdempotencyKeys: SampledComponent {
    static var samples: [any StateSample] { [false, true].map(IdempotencyKeySample.init) }
}

extension KeptPlaces: SampledComponent {
    static var samples: [any StateSample] { [KeptPlaceSample()] }
}

extension LargeSnapshots: SampledComponent {
    static var samples: [any StateSample] { [SnapshotCopySample()] }
}

extension PlayerAccounts: SampledComponent {
    static var samples: [any StateSample] {
        [AccountSample(), DeviceSample(), DeviceKeySample(), MarkSample(kind: .block), MarkSample(kind: .source)]
    }
}

extension Profiles: SampledComponent {
    static var samples: [any StateSample] { [ProfileSample(), ProfileDetailsSample()] }
}

extension RedisValues: SampledComponent {
    static var samples: [any StateSample] { [RedisValueSample()] }
}

extension Results: SampledComponent {
    static var samples: [any StateSample] { [LevelRewardSample()] }
}

extension Reviews: SampledComponent {
    static var samples: [any StateSample] { [ReviewSample()] }
}

extension Strikes: SampledComponent {
    static var samples: [any StateSample] { [StrikeSample()] }
}

extension Tombstones: SampledComponent {
    static var samples: [any StateSample] { [TombstoneSample()] }
}

extension Tournaments: SampledComponent {
    static var samples: [any StateSample] { [TournamentSample()] }
}

extension Trash: SampledComponent {
    static var samples: [any StateSample] { [TrashSample()] }
}

extension Uploads: SampledComponent {
    static var samples: [any StateSample] { [UploadSample()] }
}
