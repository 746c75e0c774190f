class_name LaurelClient
extends Node
## A client of a Laurel server. The plugin adds one as the Laurel autoload.
##
## Await each call on the main thread, and check the response's [member LaurelResponse.error].
## Every [code]player[/code] defaults to the signed-in player. A client works only in the tree.

## A different player has signed in, or the player has signed out.
signal player_changed

const _Account := preload("internal/account.gd")
const _LiveBoards := preload("internal/live_boards.gd")
const _Session := preload("internal/session.gd")
const _Store := preload("internal/store.gd")
const _Wire := preload("internal/wire.gd")

## Such as https://scores.example, without /v1.
var url: String = ProjectSettings.get_setting("laurel/server/url", "")
## Reads rankings and signs players in. It is safe to ship.
var publishable_key: String = ProjectSettings.get_setting("laurel/server/publishable_key", "")
## Replaces sign-in if you have your own tokens. Returns one, or "" on failure, and may await.
var fetch_token: Callable
## The project's ID, for tokens without a prj claim.
var project := ""
## A secret API key, only for dedicated servers.
var key := ""
## Needed if the project requires signed scores.
var submit_secret := ""
## Holds the device secret and the queued scores. Use one per project and local player, and set it
## before the first frame.
var directory := "user://laurel"
## Set it to trust a private certificate authority.
var tls_options: TLSOptions
var tries := 3
## The longest pause before the first retry, in seconds. It doubles for each further one.
var delay := 0.2
## Seconds for each attempt.
var timeout := 10.0
## Seconds for all attempts together.
var deadline := 30.0
## Seconds between polls of a live board that gets no stream.
var poll := 10.0

var queue := LaurelQueue.new()
## The signed-in player's ID, or "". It is read from the directory, so it is known offline too.
var user: String:
	get:
		return _account.stored().user

var _session := _Session.new(self)
var _account := _Account.new(self)
var _live_boards := _LiveBoards.new(self)
var _store: _Store:
	get:
		return _Store.new(directory)
# Godot drops a coroutine when its object is freed, so calls that nobody awaits need an owner.
var _leaderboards := {}


func _init() -> void:
	queue._client = self
	for part: Node in [_session, _account, _live_boards, queue]:
		add_child(part, false, INTERNAL_MODE_FRONT)


func leaderboard(id: String) -> LaurelLeaderboard:
	if id not in _leaderboards:
		_leaderboards[id] = LaurelLeaderboard.new(self, id)
	return _leaderboards[id]


## Resumes this device's player, or creates a guest. Offline, it returns the stored player.
## With "transfer_code", "id_token" or "steam_ticket", it replaces the player instead.
func sign_in(proof := {}) -> LaurelPlayer:
	return await _account.sign_in(proof)


## Forgets the player. A guest without a linked login or a second device can't sign in again.
func sign_out() -> LaurelResponse:
	return LaurelResponse._failed(await _account.sign_out())


## Lets the guest sign in on any device with this "id_token" or "steam_ticket".
func link(login: Dictionary) -> LaurelResponse:
	return await _request_for("", "POST", "/v1/players/{user}/links", login)


## A single-use code that signs this guest in on another device.
func transfer_code() -> LaurelPlayer.TransferCode:
	var response := await _request_for("", "POST", "/v1/players/{user}/transfer-codes")
	return response._as(LaurelPlayer.TransferCode, "code")


func profile(player := "") -> LaurelPlayer:
	return (await _request_for(player, "GET", "/v1/players/{user}"))._as(LaurelPlayer, "user")


## An empty name removes it. Can fail with name_taken, name_blocked or invalid_name.
func set_player_name(player_name: String, player := "") -> LaurelPlayer:
	var body := {"name": player_name} if player_name else {"name": null}
	var response := await _request_for(player, "PUT", "/v1/players/{user}", body)
	var updated: LaurelPlayer = response._as(LaurelPlayer, "user")
	if updated.error == null:
		updated.error = _account.remember(updated.user, updated.name)
	return updated


## Removes your own name. For another user, it also blocks that name and needs the admin scope.
func reset_player_name(player := "") -> LaurelResponse:
	if player in ["", user]:
		return await set_player_name("")
	return await _request_for(player, "DELETE", "/v1/players/{user}/name")


func find_players(prefix: String, limit := 10) -> LaurelPlayer.List:
	var path := "/v1/players" + _Wire.query({"prefix": prefix, "limit": limit})
	return (await request("GET", path))._as(LaurelPlayer.List, "players")


## The data is in the response's json.
func export_user(player := "") -> LaurelResponse:
	return await _request_for(player, "GET", "/v1/users/{user}/export")


## Erases a player and their queued scores. The signed-in player is also signed out.
func erase_user(player := "") -> LaurelResponse:
	player = player if player else user
	var response := await _request_for(player, "DELETE", "/v1/users/{user}")
	while response.json.get("next"):
		var query := _Wire.query({"cursor": response.json.next})
		response = await _request_for(player, "DELETE", "/v1/users/{user}" + query)
	if response.error == null:
		response.error = queue._discard(player)
	if response.error == null and player == user:
		response.error = await _account.sign_out()
	return response


## Submits up to 1000 scores, each of which succeeds or fails by itself. An update has
## "leaderboard", "score" and the details of [method LaurelLeaderboard.submit], but no attachment.
func submit_batch(updates: Array, idempotency_key := "") -> LaurelPlace.List:
	return await _submit_all("/v1/scores/update", updates, idempotency_key)


## Like [method submit_batch] for up to 100 scores, but either all count or none does.
func submit_atomic(updates: Array, idempotency_key := "") -> LaurelPlace.List:
	return await _submit_all("/v1/scores/atomic", updates, idempotency_key)


## Calls any route. A string is sent as it is, and other bodies as JSON.
func request(method: String, path: String, body: Variant = null, headers := {}) -> LaurelResponse:
	return await _session.send(_Session.Request.new(method, path, body, headers))


## Follows any live route. Connect [signal LaurelLive.event_received].
func events(path: String) -> LaurelLive:
	var stream := LaurelLive.new()
	_session.watch(path, stream)
	return stream


func _request_for(
	player: String, method: String, path: String, body: Variant = null, headers := {}
) -> LaurelResponse:
	if "{user}" in path:
		player = player if player else user
		if player.is_empty():
			return LaurelResponse._failed(LaurelError._not_signed_in())
	return await request(method, path.replace("{user}", _Wire.segment(player)), body, headers)


func _submission(id: String, score: Variant, details: Dictionary) -> Dictionary:
	var body := _Wire.submission(id, score, details)
	if not body.get("user"):
		body["user"] = user
	return body


func _submit_all(path: String, updates: Array, idempotency_key: String) -> LaurelPlace.List:
	var bodies: Array[Dictionary] = []
	for update: Dictionary in updates:
		bodies.append(_submission("", update.get("score"), update))
	var headers := {"idempotency-key": idempotency_key}
	var response := await request("POST", path, {"updates": bodies}, headers)
	return response._as(LaurelPlace.List, "results")
