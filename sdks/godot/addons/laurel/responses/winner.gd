class_name LaurelWinner
extends LaurelResponse
## A player's reward for a season.

var user: String
var name: String
var country: String
var avatar: String
var tag: String
## Other players then get an alias as the user.
var anonymous: bool
var reward: String
var rank: int
var prize: Dictionary
## 0 if it hasn't been claimed.
var claimed_at: float
var dimension: String
## The level on which it was won.
var value: String
var standings: bool


class List:
	extends LaurelResponse
	var season: String
	## Whether rewards can be claimed.
	var final: bool
	var winners: Array[LaurelWinner]
	## Pass it as "cursor". Empty on the last page.
	var next_cursor: String
