class_name LaurelWinner
extends LaurelScored
## A player's reward for a season.
##
## [method LaurelLeaderboard.winners] and [method LaurelLeaderboard.claim_all] give the ranking,
## league, group and scores, instead of the dimension, value and standings.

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
## Such as standings, cohort:3 or track:alps. Every call gives it for clans.
var ranking: String
var league: String
## The clan, whose rank and scores these are.
var group: String


class List:
	extends LaurelResponse
	var season: String
	## Whether rewards can be claimed.
	var final: bool
	var winners: Array[LaurelWinner]
	## Pass it as "cursor". Empty on the last page.
	var next_cursor: String


## A page of the winners in all rankings.
class SeasonList:
	extends LaurelResponse
	var window: String
	var season: String
	## "running", "ended", "held" or "settled". The winners are a preview until it is settled.
	var state: String
	## "late_scores", "verdicts", "reviews", "confirmation" or empty.
	var waiting_for: String
	var settled_at: float
	var winners: Array[LaurelWinner]
	## Pass it as "cursor" until it is empty, also after a short page.
	var next_cursor: String


class Claims:
	extends LaurelResponse
	var season: String
	var prizes: Array[LaurelWinner]
	## How many more prizes wait for a verdict or a review.
	var held: int

	func _read(fields: Dictionary) -> LaurelResponse:
		super(fields)
		for each in prizes:
			each.user = fields.user
		return self
