class_name LaurelStatistics
extends RefCounted
## The responses that describe a ranking as a whole.


class Place:
	extends LaurelResponse
	var rank: int
	var percentile: float
	var better: int
	var equal: int
	var total: int
	var above: Array[LaurelEntry]
	var below: Array[LaurelEntry]


class ScoreRange:
	extends LaurelResponse
	var entries: Array[LaurelEntry]
	## Across all pages.
	var count: int
	## Pass it as "cursor". Empty on the last page.
	var next_cursor: String


class Histogram:
	extends LaurelResponse
	## Lowest scores first.
	var buckets: Array[Bucket]


class Bucket:
	extends LaurelScored
	## The entries from this score up to the next bucket's.
	var count: int


class Distribution:
	extends LaurelResponse
	var marks: Array[Mark]


class Mark:
	extends LaurelScored
	var percent: int
	var rank: int


class Tiers:
	extends LaurelResponse
	var tiers: Array[Tier]
	var me: TierEntry

	func _nested_types() -> Dictionary:
		return {"me": TierEntry}


class Tier:
	extends LaurelResponse
	var tier: int
	var count: int
	## The last entry in this tier or a better one.
	var last: LaurelEntry

	func _nested_types() -> Dictionary:
		return {"last": LaurelEntry}


class TierEntry:
	extends LaurelEntry
	var tier: int
	## Null in the top tier.
	var to_next_tier: Distance

	func _nested_types() -> Dictionary:
		return {"to_next_tier": Distance}


class Distance:
	extends LaurelScored
	var places: int
