class_name LaurelTournament
extends LaurelResponse
## A tournament's current season.

var window: String
var season: String
var begin: float
var join_until: float
var play_until: float
var players: int
var cohorts: int
## Null unless a user was given or is signed in.
var me: Seat


class Seat:
	extends LaurelResponse
	## 0 if the player hasn't joined.
	var joined_at: float
	var league: String
	## Its ranking is named cohort:N. 0 without a cohort.
	var cohort: int
	var attempts_used: int
	## -1 if attempts are unlimited.
	var attempts_left: int = -1


func _nested_types() -> Dictionary:
	return {"me": Seat}
