class_name LaurelScored
extends LaurelResponse
## A response with a score. Whole numbers are exact ints, and others are floats.

## The first column's value, or null.
var score: Variant
## One for each column.
var scores: Array


func _read(fields: Dictionary) -> LaurelResponse:
	super(fields)
	scores = _scores("score")
	score = scores[0] if scores else null
	return self


func _scores(field: String) -> Array:
	if json.get(field + "s") is Array:
		return json[field + "s"]
	var value: Variant = json.get(field)
	if value is String:
		# Only Redis sorted sets have infinite scores.
		return [-INF if value.begins_with("-") else INF]
	return [] if value == null else [value]
