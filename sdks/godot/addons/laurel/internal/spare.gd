extends RefCounted
## Finds a score that a full queue can spare.

const Wire := preload("wire.gd")


class QueuedScore:
	var name: String
	var is_sent: bool
	## Scores compete only if they are for the same entry.
	var entry: String
	## Seasons start on a quarter of an hour in every time zone.
	var quarter: int
	var is_order_known: bool
	var texts: Array
	## Higher is better, if the order is known.
	var values: Array[float] = []

	func key(is_same_season: bool) -> String:
		return entry + str(quarter if is_same_season else 0)

	func is_beaten(group: Array) -> bool:
		var leads := {}
		for rival: QueuedScore in group:
			if rival.quarter >= quarter:
				leads[lead_of(rival)] = true
		leads.erase(null)
		for lead: int in leads:
			# Without a definition, it must lose in either order, and the operator may be "latest".
			if lead >= 0 and (is_order_known or (self != group[-1] and leads.has(-lead))):
				return true
		return false

	## The deciding column from 1, negative if the rival is behind. 0 if the rival is equal and came
	## first. Otherwise null.
	func lead_of(rival: QueuedScore) -> Variant:
		for index in texts.size():
			if texts[index] != rival.texts[index]:
				if rival.values[index] == values[index]:
					return null
				return index + 1 if rival.values[index] > values[index] else -index - 1
		if rival.name < name:
			return 0
		return null


var _known: Dictionary
var _scores: Array[QueuedScore] = []


## Takes the columns of each leaderboard that the device has fetched.
func _init(known: Dictionary) -> void:
	_known = known


## Ignores the score if every score counts, as in a sum, or if the server will refuse it.
func add(name: String, submission: Dictionary, is_sent: bool) -> void:
	if typeof(submission.get("scores")) < TYPE_ARRAY or not submission.get("at") is String:
		return
	if "operator" in submission or "if" in submission:
		return
	var columns: Array = _known.get(submission.get("leaderboard"), [])
	var score := QueuedScore.new()
	score.texts = Array(submission.scores)
	var size := score.texts.size()
	if columns and columns.size() != size:
		return
	for index in size:
		score.values.append(_value(str(score.texts[index]), columns[index] if columns else {}, size == 1))
		if not is_finite(score.values[-1]):
			return
	for field: String in ["leaderboard", "user", "dimensions", "build"]:
		score.entry += JSON.stringify([submission.get(field), size])
	score.name = name
	score.is_sent = is_sent
	score.is_order_known = not columns.is_empty()
	score.quarter = floori(Wire.parse_time(submission.at) / 900_000.0)
	_scores.append(score)


## The name of the oldest score that is beaten in its own season or, failing that, by a later score.
## Empty if there is none.
func find() -> String:
	for is_same_season: bool in [true, false]:
		var groups := {}
		for score in _scores:
			groups.get_or_add(score.key(is_same_season), []).append(score)
		for is_order_known: bool in [true, false]:
			for score in _scores:
				var is_candidate := not score.is_sent and score.is_order_known == is_order_known
				if is_candidate and score.is_beaten(groups[score.key(is_same_season)]):
					return score.name
	return ""


func _value(text: String, column: Dictionary, is_alone: bool) -> float:
	var value := text.to_float() if text.is_valid_float() else NAN
	if column.get("min") != null and value < float(column["min"]):
		return NAN
	if column.get("max") != null and value > float(column["max"]):
		return NAN
	var signs := {"min": -1, "max": 1} if is_alone else {}
	signs["best"] = -1 if column.get("order") == "asc" else 1
	return value * signs.get(column.get("operator", "best"), NAN)
