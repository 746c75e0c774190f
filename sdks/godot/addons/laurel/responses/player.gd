class_name LaurelPlayer
extends LaurelResponse
## A player's profile.

var user: String
## Empty if the player has none.
var name: String


class List:
	extends LaurelResponse
	var players: Array[LaurelPlayer]


class TransferCode:
	extends LaurelResponse
	var code: String
	## In seconds.
	var expires_in: int
