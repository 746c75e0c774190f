extends Node
## The credential and the signed-in player. Their ID, name and device secret are stored, and the
## token stays in memory.
##
## Sign-ins, renewals and sign-outs run one at a time, so concurrent calls create one guest.

const Session := preload("session.gd")
const Wire := preload("wire.gd")

const RECORD := "session"

var _client: LaurelClient
var _bearer: Bearer
var _bearer_user := ""
var _next_turn := 0
var _turn := 0


## A key, or a token that concurrent requests wait for together.
class Bearer:
	var text: String
	var is_ready: bool
	var is_renewable: bool
	var is_abandoned := false
	var error: LaurelError

	func _init(known: String, renewable: bool) -> void:
		text = known
		is_renewable = renewable
		is_ready = known != "" or not renewable


func _init(client: LaurelClient) -> void:
	_client = client


## Its user is empty if nobody is signed in.
func stored() -> LaurelPlayer:
	var player := LaurelPlayer.new()
	if _signs_in():
		var record := _client._store.read(RECORD)
		player._read(Wire.parse_object(record.value))
		player.error = record.error
	return player


func bearer(refused: Bearer) -> Bearer:
	if _client.key:
		return Bearer.new(_client.key, false)
	# Another instance of the game may have signed in or out.
	var user := stored().user
	if user != _bearer_user:
		_bearer = null
		_bearer_user = user
	if _bearer and _bearer != refused and not (_bearer.error or _bearer.is_abandoned):
		return _bearer
	if _client.fetch_token.is_null() and user == "":
		return Bearer.new(_client.publishable_key, false)
	_bearer = Bearer.new("", true)
	_fill(_bearer)
	return _bearer


## Without a proof, resumes the stored player or creates a guest.
func sign_in(proof: Dictionary) -> LaurelPlayer:
	var player := LaurelPlayer.new()
	if not _signs_in():
		player.error = LaurelError.new("misuse", "Signing in needs publishable_key, and no other credential.")
		return player
	# A cancelled login must not pass for a request for a new guest.
	if proof and not proof.values().any(func(value: Variant) -> bool: return value is String and value != ""):
		player.error = LaurelError.new("misuse", "A login needs a transfer_code, id_token or steam_ticket.")
		return player
	await _take_turn()
	var before := stored().user
	if proof:
		player = await _exchange(proof, 1 if "transfer_code" in proof else 0)
	else:
		player = await _resume()
	if "token" in player.json and player.error == null:
		_bearer = Bearer.new(player.json.token, true)
		_bearer_user = player.user
	# Games log their responses.
	player.json.erase("token")
	player.json.erase("device_secret")
	_turn += 1
	if stored().user != before:
		_client.player_changed.emit()
	return player


func sign_out() -> LaurelError:
	await _take_turn()
	var error := _client._store.remove(RECORD)
	_bearer = null
	_turn += 1
	_client.player_changed.emit()
	return error


func remember(user: String, player_name: String) -> LaurelError:
	var player := stored()
	return _save(user, player_name, player.json.get("device_secret", "")) if player.user == user else null


func _signs_in() -> bool:
	return _client.publishable_key != "" and _client.key == "" and _client.fetch_token.is_null()


func _take_turn() -> void:
	var turn := _next_turn
	_next_turn += 1
	while _turn != turn:
		await _client._session.next_frame()


func _fill(pending: Bearer) -> void:
	if _signs_in():
		await _take_turn()
		# The request that needs the token does the retrying.
		var player := await _renew(1)
		_turn += 1
		pending.error = player.error
		pending.text = player.json.get("token", "")
	else:
		var token: Variant = await _client.fetch_token.call() if _client.fetch_token.is_valid() else null
		if token is String and token != "":
			pending.text = token
		else:
			pending.error = LaurelError.new("no_token", "fetch_token returned no token.")
	pending.is_ready = true


func _resume() -> LaurelPlayer:
	var player := await _renew(0)
	if player.error and player.error.code in ["not_signed_in", "invalid_device_secret"]:
		return await _exchange({}, 0)
	return stored() if player.error and player.error._is_offline() else player


func _renew(tries: int) -> LaurelPlayer:
	var player := stored()
	if player.json.get("device_secret"):
		return await _exchange({"device_secret": player.json.device_secret}, tries)
	if player.error == null:
		player.error = LaurelError._not_signed_in()
	return player


func _exchange(proof: Dictionary, tries: int) -> LaurelPlayer:
	var request := Session.Request.new("POST", Session.SESSIONS, proof)
	request.tries = tries
	var before := stored().user
	var player: LaurelPlayer = (await _client._session.send(request))._as(LaurelPlayer, "token")
	# If another instance changed the player meanwhile, only an explicit sign-in overrides that.
	if stored().user != before and (proof.is_empty() or "device_secret" in proof):
		return await _renew(tries)
	if player.error == null:
		var secret: String = player.json.get("device_secret", proof.get("device_secret", ""))
		player.error = _save(player.user, player.name, secret)
	return player


func _save(user: String, player_name: String, secret: String) -> LaurelError:
	var record := {"user": user, "name": player_name, "device_secret": secret}
	return null if record == stored().json else _client._store.write(RECORD, Wire.stringify(record))


## The user of the game's own token, the signed-in player, or "".
func acting_user() -> String:
	var token := _client.key if _client.key or _bearer == null else _bearer.text
	if token.get_slice_count(".") != 3 or not (_client.key or _client.fetch_token.is_valid()):
		return stored().user
	var claims := token.get_slice(".", 1).replace("-", "+").replace("_", "/")
	claims += "=".repeat(posmod(-claims.length(), 4))
	return str(Wire.parse_object(Marshalls.base64_to_utf8(claims)).get("sub", ""))
