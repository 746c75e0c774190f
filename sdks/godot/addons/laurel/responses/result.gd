class_name LaurelResult
extends LaurelResponse
## A season's state and a page of its places.

var window: String
var season: String
## "open", "held" or "settled".
var state: String
var closed_at: float
var settled_at: float
var settled_by: String
var open_reviews: int
var players: int
var held_seasons: Array[String]
var rules: Dictionary
var places: Array[Placing]
## Pass it as "cursor". Empty on the last page.
var next_cursor: String


class Placing:
	extends LaurelEntry
	var cohort: int
	var league: String
	var next_league: String
	## What the place earns now, which can differ from what was claimed.
	var reward: String
	var prize: Dictionary
	var claimed: LaurelWinner
	var upgradable: bool

	func _nested_types() -> Dictionary:
		return {"claimed": LaurelWinner}
