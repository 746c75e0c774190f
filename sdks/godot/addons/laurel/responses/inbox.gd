class_name LaurelInbox
extends LaurelResponse
## A page of a player's inbox.

var overtaken: Array[Overtaking]
var rewards: Array[ClaimableReward]
## The player's runs with a verdict that they haven't read.
var runs: Array[LaurelRun]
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
	## Such as track:alps or standings. A reward has it only for clans.
	var ranking_name: String

	## The query that selects the item's ranking.
	func ranking() -> Dictionary:
		var query := {"window": window, "season": season}
		# Nodes of 0.3.0 refuse "ranking", so the older spelling comes first.
		if standings:
			query["standings"] = true
		elif dimension:
			query["dimension"] = dimension + ":" + value
		elif ranking_name not in ["", "scores"]:
			query["ranking"] = ranking_name
		return query

	func _read(fields: Dictionary) -> LaurelResponse:
		ranking_name = fields.get("ranking", "")
		return super(fields)


## One of the rankings in which a rival has passed the player.
class LostRank:
	extends LaurelResponse
	var ranking: String
	var window: String
	var season: String
	var record: bool
	var rival_rank: int
	var rank: int


## One for each rival and score. It describes the chief of its rankings: a lost record, if any.
class Overtaking:
	extends InboxItem
	## Whether the player was first, and the rival is now.
	var record: bool
	var rival: LaurelEntry
	var me: LaurelEntry
	## Empty from a server before 0.4.0.
	var rankings: Array[LostRank]

	func _nested_types() -> Dictionary:
		return {"rival": LaurelEntry, "me": LaurelEntry}


class ClaimableReward:
	extends InboxItem
	var reward: String
	var rank: int
	var prize: Dictionary
