class_name LaurelPlayer
extends LaurelResponse
## A player's profile. Signing in gives only the user and the name.

var user: String
## Empty if the player has none.
var name: String
var country: String
var avatar: String
var tag: String
## Other players then get an alias as the user.
var anonymous: bool


class List:
	extends LaurelResponse
	var players: Array[LaurelPlayer]
	## Pass it as "cursor". Empty on the last page.
	var next_cursor: String


class TransferCode:
	extends LaurelResponse
	var code: String
	## In seconds.
	var expires_in: int


class FriendCode:
	extends LaurelResponse
	var code: String:
		get:
			return json.get("friend_code", "")
	var uses_left: int


class Skipped:
	extends LaurelResponse
	var skipped: Array[String]
