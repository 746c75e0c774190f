class_name LaurelInbox
extends LaurelResponse
## A page of a player's inbox.

var overtaken: Array[Overtaking]
var rewards: Array[ClaimableReward]
var receipt: String
## Pass it as "cursor" until it is empty, also after a page without items.
var next_cursor: String


class InboxItem:
	extends LaurelResponse
	var leaderboard: String
	var window: String
	var season: String
	var dimension: String
	## The level.
	var value: String
	var standings: bool

	## The query that selects the item's ranking.
	func ranking() -> Dictionary:
		var query := {"window": window, "season": season}
		if standings:
			query["standings"] = true
		elif dimension:
			query["dimension"] = dimension + ":" + value
		return query


class Overtaking:
	extends InboxItem
	## Whether the player was first, and the rival is now.
	var record: bool
	var rival: LaurelEntry
	var me: LaurelEntry

	func _nested_types() -> Dictionary:
		return {"rival": LaurelEntry, "me": LaurelEntry}


class ClaimableReward:
	extends InboxItem
	var reward: String
	var rank: int
	var prize: Dictionary
