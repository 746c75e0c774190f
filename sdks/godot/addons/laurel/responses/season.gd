class_name LaurelSeason
extends LaurelResponse
## A past, current or upcoming season.

var window: String
var season: String
var begin: float
var end: float
var entries: int
## Whether the season is closed to new scores.
var final: bool


class List:
	extends LaurelResponse
	var seasons: Array[LaurelSeason]
	## Pass it as "cursor". Empty on the last page.
	var next_cursor: String
