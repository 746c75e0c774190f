class_name LaurelPage
extends LaurelResponse
## A page of a ranking.

## The name that the query's "ranking" stands for, such as cohort:3 for main. Empty without that
## option, and among friends.
var ranking: String
var entries: Array[LaurelEntry]
## Null unless the requested user has an entry.
var me: LaurelEntry
var total: int
var season: String
var next_reset: float
var _board: LaurelLeaderboard
var _query: Dictionary


## Null after the last page.
func next() -> LaurelPage:
	return await _turn(json.get("next"))


## Null before the first page.
func prev() -> LaurelPage:
	return await _turn(json.get("prev"))


func _turn(cursor: Variant) -> LaurelPage:
	if cursor == null:
		return null
	var query := {"cursor": cursor, "from_rank": null, "radius": null, "friends": null}.merged(_query)
	if _board._is_among_friends(_query):
		var user: String = query.user if query.get("user") else _board._client._account.acting_user()
		query.erase("user")
		query.erase("friends")
		return await _board.friends(user, query)
	return await _board.top(query)


func _bind(board: LaurelLeaderboard, query: Dictionary) -> LaurelPage:
	_board = board
	_query = query.duplicate()
	return self


func _nested_types() -> Dictionary:
	return {"me": LaurelEntry}
