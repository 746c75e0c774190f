class_name LaurelQueue
extends Node
## The offline queue. It stores each score in a file and sends them in order, also after a restart.
##
## A score is removed after its signal, so a crash can repeat the signal. The score counts once.

signal sent(item: Item, place: LaurelPlace)
## The score wasn't recorded, and won't be.
signal refused(item: Item, error: LaurelError)
## The score was sent, and the server can no longer tell whether it arrived.
signal uncertain(item: Item)
## Why scores have to wait.
signal waiting(error: LaurelError)

const COUNT_MAX := 1000
const _Session := preload("internal/session.gd")
const _Wire := preload("internal/wire.gd")

## If false, only [method flush] sends.
var automatic := true
var count: int:
	get:
		return _names().size()

var _client: LaurelClient
var _is_running := false
var _is_flushing := false
# The latest time that the server can have given to any score sent so far, and to a settled one.
# Latency makes a score look newer, so the next one must not claim to be older than that.
var _latest_sent := 0
var _latest_settled := 0
# Scores that wait for a fair share, each with the time of its next attempt. Later ones pass them.
var _held := {}
var _share: LaurelError


## A queued score. Its file has the time of the first attempt (or 0), a newline and the JSON body.
class Item:
	var key: String
	## Empty if the file is damaged.
	var submission: Dictionary
	## Set if the score couldn't be queued.
	var error: LaurelError

	var _name: String
	var _body: String
	var _sent_at := 0


func _enter_tree() -> void:
	_run()


## Stores a score, which is then sent in the background. It takes the details of
## [method LaurelLeaderboard.submit], except for "key". If nobody is signed in yet, the queue signs
## in a guest once the server is reachable.
func submit(leaderboard: String, score: Variant, details := {}) -> Item:
	var item := Item.new()
	item.key = _Wire.random_key()
	item.error = LaurelError._of_attachment(details.get("attachment"))
	item.submission = _Wire.submission(leaderboard, score, details)
	if not item.submission.get("user"):
		item.submission["user"] = null
		if _client.user:
			item.submission["user"] = _client.user
		elif not _client._account._signs_in():
			item.error = LaurelError._not_signed_in()
	if "at" not in item.submission:
		# age_ms marks "at" as the device's time.
		var at: int = _Wire.now_ms() - item.submission.get("age_ms", 0)
		item.submission.merge({"at": _Wire.format_time(at), "age_ms": 0}, true)
	var names := _names()
	item._name = "%010d-%s" % [names[-1].left(10).to_int() + 1 if names else 1, item.key]
	if item.error == null and names.size() >= COUNT_MAX:
		item.error = _make_room(names)
	if item.error == null:
		item.error = _write(item)
	if item.error:
		push_warning("Laurel couldn't queue a score: %s" % item.error)
	_run()
	return item


## Sends now. Returns when the queue is empty, or with the reason why it isn't.
func flush() -> LaurelResponse:
	while _is_flushing:
		await _client._session.next_frame()
	_is_flushing = true
	var error := await _drain()
	_is_flushing = false
	return LaurelResponse._failed(error)


func _run() -> void:
	if _is_running:
		return
	_is_running = true
	# Lets the game configure the client and connect the signals.
	await _client._session.next_frame()
	var failures := 0
	while automatic and not _client._session.is_closed and count > 0:
		var error := (await flush()).error
		if error:
			if failures == 0:
				_warn_unless_connected(waiting, error)
			waiting.emit(error)
			if error != _share:
				await _client._session.back_off(failures, error)
			while not _client._session.is_closed and count > 0 and _due().is_empty():
				await _client._session._sleep(1.0)
			failures += 1
	_is_running = false


func _drain() -> LaurelError:
	var reached := {}
	while not _due().is_empty():
		for file in _due():
			var item := _read(file)
			while item and _is_due(file):
				var error := item.error if item.error else await _advance(item, reached)
				if error:
					return error
				item = _read(file)
			_latest_settled = _latest_sent
	if count > 0:
		return _share
	_held.clear()
	return null


# Takes one step. The caller then reads the file again, since it may have been dropped meanwhile.
func _advance(item: Item, reached: Dictionary) -> LaurelError:
	if item.submission.get("user", "") == null:
		if _client.user == "":
			return (await _client.sign_in()).error
		item.submission["user"] = _client.user
		return _write(item)
	var id := str(item.submission.get("leaderboard", ""))
	if item._sent_at == 0:
		if id and id not in reached:
			reached[id] = true
			return await _describe(id)
		var error := _client._store.write(item._name, "%d\n%s" % [_Wire.now_ms(), item._body])
		if error:
			return error
	return _settle(item, await _send(item))


# Sends the score's age instead of its time, so that the device's clock doesn't matter.
func _send(item: Item) -> LaurelPlace:
	var body := item._body if item._body else "?"
	var age := -1
	if "age_ms" in item.submission:
		var json := item.submission.duplicate()
		var earliest: int = 0 if item._name in _held else _latest_settled
		age = maxi(0, _Wire.now_ms() - maxi(_Wire.parse_time(str(json.get("at"))), earliest))
		json.erase("at")
		json["age_ms"] = age
		body = _Wire.stringify(json)
	var request := _Session.Request.new("POST", "/v1/scores/update", body, {"idempotency-key": item.key})
	request.sent_at = item._sent_at
	var response := await _client._session.send(request)
	if age >= 0:
		_latest_sent = maxi(_latest_sent, _Wire.now_ms() - age + 1)
	return response._as(LaurelPlace, "windows")


func _settle(item: Item, place: LaurelPlace) -> LaurelError:
	var error := place.error
	if error == null:
		sent.emit(item, place)
	elif error._is_share():
		_share = error
		_held[item._name] = _Wire.now_ms() + 1000 * error.retry_after
		if _read(item._name) == null:
			return null
		# It hasn't counted, so its key can't be forgotten.
		return _client._store.write(item._name, "0\n" + item._body)
	elif not error._is_final():
		return error
	elif error.code == "time_in_future" and item.submission.erase("at"):
		item._sent_at = 0
		return _write(item)
	elif error.errors.any(_is_about_age) and item.submission.erase("age_ms"):
		# Older servers only know "at".
		return _write(item)
	elif error.code == "limit_reached" and item.submission.erase("attachment"):
		return _write(item)
	elif error.code == "idempotency_key_forgotten":
		_warn_unless_connected(uncertain, error)
		uncertain.emit(item)
	else:
		return _refuse(item, error)
	return _client._store.remove(item._name)


func _is_about_age(problem: Dictionary) -> bool:
	return str(problem.get("field")).ends_with("age_ms")


func _refuse(item: Item, error: LaurelError) -> LaurelError:
	_warn_unless_connected(refused, error)
	refused.emit(item, error)
	return _client._store.remove(item._name)


# Without a network this fails first, and the score stays unsent.
func _describe(id: String) -> LaurelError:
	var info := await _client.leaderboard(id).describe()
	if info.error and not info.error._is_final() and info.error.code != "missing_scope":
		return info.error
	var is_best := info.error == null
	for column in info.columns:
		is_best = is_best and column.operator == "best"
	var best := _best()
	if is_best == (id in best):
		return null
	if is_best:
		best.append(id)
	else:
		best.remove_at(best.find(id))
	return _client._store.write("best", "\n".join(best))


func _make_room(names: PackedStringArray) -> LaurelError:
	var error := LaurelError.new("queue_full", "%d scores are waiting." % COUNT_MAX)
	var best := _best()
	for file in names:
		var item := _read(file)
		if item and item._sent_at == 0 and str(item.submission.get("leaderboard")) in best:
			return _refuse(item, error)
	return error


func _discard(user: String) -> LaurelError:
	var owners := [user, null] if user == _client.user else [user]
	for file in _names():
		var item := _read(file)
		if item and item.submission.get("user") in owners:
			var error := _client._store.remove(file)
			if error:
				return error
	return null


func _warn_unless_connected(report: Signal, error: LaurelError) -> void:
	if report.get_connections().is_empty():
		push_warning("A score in Laurel's queue is %s: %s" % [report.get_name(), error])


func _best() -> PackedStringArray:
	return _client._store.read("best").value.split("\n", false)


func _due() -> PackedStringArray:
	return PackedStringArray(Array(_names()).filter(_is_due))


func _is_due(file: String) -> bool:
	return _held.get(file, 0) <= _Wire.now_ms()


func _names() -> PackedStringArray:
	var names := PackedStringArray()
	for file in _client._store.names():
		if file.find("-") == 10 and file.left(10).is_valid_int():
			names.append(file)
	return names


func _read(file: String) -> Item:
	var text := _client._store.read(file)
	if not text.exists and text.error == null:
		return null
	var lines := (text.value + "\n").split("\n")
	var item := Item.new()
	item._name = file
	item._sent_at = lines[0].to_int()
	item._body = lines[1]
	item.key = file.substr(11)
	item.submission = _Wire.parse_object(item._body)
	item.error = text.error
	return item


func _write(item: Item) -> LaurelError:
	return _client._store.write(item._name, "%d\n%s" % [item._sent_at, _Wire.stringify(item.submission)])
