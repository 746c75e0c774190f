class_name LaurelDefinition
extends LaurelResponse
## A leaderboard's definition. Its other fields are in json.

var id: String
var title: String
var entry_count: int
var columns: Array[Column]
## If true, players can only play levels that are declared or in their dimension's values.
var only_declared_levels: bool


class Column:
	extends LaurelResponse
	var name: String
	var type: String
	var order: String
	var operator: String
	var format: String
	var unit: String


# Null if scores need no verdict.
func _verifier() -> Variant:
	return json.runs.get("verify") if json.get("runs") is Dictionary else null
