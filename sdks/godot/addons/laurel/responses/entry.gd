class_name LaurelEntry
extends LaurelScored
## A player's entry in a ranking.

var rank: int
var user: String
## Empty if the player has none.
var name: String
var country: String
var avatar: String
var tag: String
## Other players then get an alias as the user.
var anonymous: bool
## The score as text, such as 1:23.456 if the column has that format.
var display: String
var updated_at: float
## Only if the query has "metadata".
var metadata: Dictionary
var attachment_bytes: int
## The seed with which the attachment was played. Empty while the recording is withheld.
@warning_ignore("shadowed_global_identifier")
var seed: String
## The build with which it was played, on a leaderboard with runs.
var build: String
## Only from [method LaurelLeaderboard.rank].
var total: int
## Only from [method LaurelLeaderboard.rank].
var percentile: float
## The rank among friends, or among the users of [method LaurelLeaderboard.ranks], with "sorted".
var relative_rank: int
## Only in a ranking of clans, where the user is the clan's name.
var members: int
## Only from [method LaurelLeaderboard.rank], as in a page.
var ranking: String


class List:
	extends LaurelResponse
	var entries: Array[LaurelEntry]
	var not_found: Array[String]
	var total: int


func _read(fields: Dictionary) -> LaurelResponse:
	super(fields)
	if display.is_empty():
		display = " · ".join(scores.map(_Wire.text_of))
	return self
