class_name LaurelPage
extends LaurelResponse
## A page of a ranking.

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
	return await _board.top({"cursor": cursor, "from_rank": null, "radius": null}.merged(_query))


func _bind(board: LaurelLeaderboard, query: Dictionary) -> LaurelPage:
	_board = board
	_query = query.duplicate()
	return self


func _nested_types() -> Dictionary:
	return {"me": LaurelEntry}
