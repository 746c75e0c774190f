class_name LaurelPlace
extends LaurelScored
## The player's entry after a submission. A rank of 0 means no entry.

## False if the entry was as good or better, or if the score is pending.
var accepted: bool
## The score waits for a verdict. All ranks are then those that it would get.
var pending: bool
## The ID of the pending run.
var run: String
## Whether an earlier attempt had recorded the score.
var replayed: bool
## The error code if metadata.name wasn't stored as the player's name.
var name_error: String
var rank: int
var previous_rank: int
var previous_scores: Array
var windows: Array[WindowPlace]
## One for each level that the score names.
var levels: Array[LevelPlace]


class LevelPlace:
	extends LaurelScored
	var dimension: String
	var value: String
	## Whether the score improved the player's entry on this level.
	var accepted: bool
	var rank: int
	var previous_rank: int
	var previous_scores: Array
	var windows: Array[WindowPlace]

	func _read(fields: Dictionary) -> LaurelResponse:
		super(fields)
		previous_scores = _scores("previous_score")
		return self


class WindowPlace:
	extends LaurelScored
	var window: String
	var season: String
	var accepted: bool
	## The season had ended.
	var late: bool
	var rank: int
	var previous_rank: int


class List:
	extends LaurelResponse
	## In a batch, each has its own error.
	var results: Array[LaurelPlace]


func _read(fields: Dictionary) -> LaurelResponse:
	super(fields)
	previous_scores = _scores("previous_score")
	if "code" in fields:
		error = LaurelError._from_problem(fields)
	return self
