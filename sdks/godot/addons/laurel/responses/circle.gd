class_name LaurelCircle
extends LaurelResponse
## A private group of players.

var id: String
var name: String
## Only for the owner.
var invitation_code: String
## Null while they are banned.
var owner: LaurelPlayer
var member_count: int
## Empty in the list of circles.
var members: Array[LaurelPlayer]
var created_at: float


class List:
	extends LaurelResponse
	var circles: Array[LaurelCircle]


func _nested_types() -> Dictionary:
	return {"owner": LaurelPlayer}
