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
const _NOTES_MAX := 200
const _FAILURES_BEFORE_PASSING := 3
const _UNDELETE_MS := 7 * 86_400_000
# Ten years. An older score was dated by a clock that had been reset.
const _AGE_MS_MAX := 315_000_000_000
const _Session := preload("internal/session.gd")
const _Spare := preload("internal/spare.gd")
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
var _last_sent := ""
var _last_wall := _Wire.now_ms()
var _last_steady := Time.get_ticks_msec()
var _is_in_background := false
var _failed_flushes := {}
# Scores that have to wait, each with "until" and "reason". Later ones pass them.
var _held := {}
# The current score's body with its attachment, which is restored if omitting that doesn't help.
var _whole := ""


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


func _notification(what: int) -> void:
	var leaves := what in [NOTIFICATION_APPLICATION_PAUSED, NOTIFICATION_WM_WINDOW_FOCUS_OUT]
	if leaves or what in [NOTIFICATION_APPLICATION_RESUMED, NOTIFICATION_WM_WINDOW_FOCUS_IN]:
		_follow_clock()
		_is_in_background = leaves


## Stores a score, which is then sent in the background. It takes the details of
## [method LaurelLeaderboard.submit], except for "key". If nobody is signed in yet, the queue signs
## in a guest once the server is reachable.
func submit(leaderboard: String, score: Variant, details := {}) -> Item:
	_follow_clock()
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
		item.error = _replace_spare(names, item)
	elif item.error == null:
		item.error = _write(item)
	if item.error:
		push_warning("Laurel couldn't queue a score: %s" % item.error)
	_run()
	return item


## Sends now. Returns when the queue is empty, or with the reason why it isn't.
func flush() -> LaurelResponse:
	for file: String in _held.keys():
		if _held[file].reason.retry_after == 0:
			_held.erase(file)
	return await _send_due()


func _send_due() -> LaurelResponse:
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
		var error := (await _send_due()).error
		if error:
			if failures == 0:
				_warn_unless_connected(waiting, error)
			waiting.emit(error)
			if not _held.values().any(func(hold: Dictionary) -> bool: return hold.reason == error):
				await _client._session.back_off(failures, error)
			while not _client._session.is_closed and count > 0 and _due().is_empty():
				await _client._session._sleep(1.0)
			failures += 1
	_is_running = false


func _drain() -> LaurelError:
	# The leaderboards of this flush, each with the error that holds all its scores, if any.
	var reached := {}
	while not _due().is_empty():
		for file in _due():
			_held.erase(file)
			_whole = ""
			while file not in _held:
				_follow_clock()
				var item := _read(file)
				if item == null:
					break
				var error := item.error if item.error else await _advance(item, reached)
				if error:
					_count_failure(file, error)
					return error
			_failed_flushes.erase(file)
			_latest_settled = _latest_sent
	for file in _names():
		if file in _held:
			return _held[file].reason
	_held.clear()
	return null


func _hold(file: String, reason: LaurelError) -> void:
	var pause := _client.delay * (3000 if reason.code == "plan_limit" else 300)
	if reason.retry_after:
		pause = reason.retry_after
	_held[file] = {"until": _client._session.clock() + maxf(pause, 1), "reason": reason}


# Counts only failures that may be the score's own, so that being offline doesn't change the order.
func _count_failure(file: String, error: LaurelError) -> void:
	var item := _read(file)
	if item and error.status not in [401, 429] and (item._sent_at or item.error or error.code == "unavailable"):
		_failed_flushes[file] = _failed_flushes.get(file, 0) + 1


# If the device's clock has been set, moves the stored times with it.
func _follow_clock() -> void:
	var now := _Wire.now_ms()
	var elapsed := Time.get_ticks_msec() - _last_steady
	var jump := now - _last_wall - elapsed
	_last_wall = now
	_last_steady += elapsed
	# The steady clock may stop while the device sleeps, which puts the game in the background.
	if absi(jump) <= 2000 or (jump > 0 and _is_in_background):
		return
	_latest_sent = 0
	_latest_settled = 0
	# Another process that shares the store may have moved them.
	var moved := _client._store.read("clock").value.to_int()
	if moved > now - elapsed and moved <= now:
		return
	_client._store.write("clock", str(now))
	_client._store.remove("missing")
	for file in _names():
		var item := _read(file)
		if item and "age_ms" in item.submission:
			var at := _Wire.parse_time(str(item.submission.get("at"))) + jump
			if at <= now + 2000:
				item.submission["at"] = _Wire.format_time(at)
				_write(item)


# Takes one step. The caller then reads the file again, since it may have been dropped meanwhile.
func _advance(item: Item, reached: Dictionary) -> LaurelError:
	if item.submission.get("user", "") == null:
		if _client.user == "":
			return (await _client.sign_in()).error
		item.submission["user"] = _client.user
		return _write(item)
	var id := str(item.submission.get("leaderboard", ""))
	if reached.get(id):
		_hold(item._name, reached[id])
		return null
	if item._sent_at == 0:
		if id and id not in reached:
			reached[id] = null
			return await _describe(id)
		var error := _client._store.write(item._name, "%d\n%s" % [_Wire.now_ms(), item._body])
		if error:
			return error
	return _settle(item, await _send(item), reached)


# Sends the score's age instead of its time, so that the device's clock doesn't matter.
func _send(item: Item) -> LaurelPlace:
	var body := item._body if item._body else "?"
	var age := -1
	if item._name < _last_sent:
		_latest_sent = 0
		_latest_settled = 0
	_last_sent = item._name
	if "age_ms" in item.submission:
		var json := item.submission.duplicate()
		age = _Wire.now_ms() - maxi(_Wire.parse_time(str(json.get("at"))), _latest_settled)
		if age < 0 or age > _AGE_MS_MAX:
			age = 0
		json.erase("at")
		json["age_ms"] = age
		body = _Wire.stringify(json)
	var request := _Session.Request.new("POST", "/v1/scores/update", body, {"idempotency-key": item.key})
	request.sent_at = item._sent_at
	var response := await _client._session.send(request)
	if age >= 0:
		_latest_sent = maxi(_latest_sent, _Wire.now_ms() - age + 1)
	return response._as(LaurelPlace, "windows")


func _settle(item: Item, place: LaurelPlace, reached: Dictionary) -> LaurelError:
	var error := place.error
	var id := str(item.submission.get("leaderboard", ""))
	if error == null:
		_note("missing", id, null)
		sent.emit(item, place)
	elif error._is_about_size() and not _is_run(item, _notes("verified")) and item.submission.erase("attachment"):
		_whole = item._body
		return _write(item) if _read(item._name) else null
	elif error._is_hold() and (error.code != "unknown_leaderboard" or _may_return(id)):
		_hold(item._name, error)
		reached[id] = null if error.code == "plan_limit" else error
		var kept := _read(item._name)
		if kept == null or kept.error:
			return null
		# This attempt hasn't counted. Only a plan limit shows that no earlier one has.
		var sent_at := 0 if error.code == "plan_limit" else item._sent_at
		return _client._store.write(item._name, "%d\n%s" % [sent_at, _whole if _whole else kept._body])
	elif not error._is_final():
		return error
	elif error.code == "time_in_future" and item.submission.erase("at"):
		item._sent_at = 0
		return _write(item)
	elif error.errors.any(_is_about_age) and item.submission.erase("age_ms"):
		# Older servers only know "at".
		return _write(item)
	elif error.code == "idempotency_key_forgotten":
		_warn_unless_connected(uncertain, error)
		uncertain.emit(item)
	else:
		return _refuse(item, error)
	return _client._store.remove(item._name)


# A run is worthless without its recording, and the better one that would replace it may be rejected.
func _is_run(item: Item, verified: Dictionary) -> bool:
	return item.submission.get("run") or verified.get(item.submission.get("leaderboard"))


func _is_about_age(problem: Dictionary) -> bool:
	return str(problem.get("field")).ends_with("age_ms")


func _refuse(item: Item, error: LaurelError) -> LaurelError:
	_warn_unless_connected(refused, error)
	refused.emit(item, error)
	return _client._store.remove(item._name)


# Without a network this fails first, and the score stays unsent.
func _describe(id: String) -> LaurelError:
	var info := await _client.leaderboard(id).describe()
	if info.error == null:
		_note("columns", id, info.json.get("columns"))
		_note("verified", id, info._verifier())
	elif not info.error._is_final() and info.error.code not in ["missing_scope", "shard_corrupted"]:
		return info.error
	return null


# Whether a missing leaderboard may still be undeleted.
func _may_return(id: String) -> bool:
	var since: int = _notes("missing").get(id, _Wire.now_ms())
	_note("missing", id, since)
	return _Wire.now_ms() - since < _UNDELETE_MS


# Stores a score in a full queue, and drops one, which may be the new one.
func _replace_spare(names: PackedStringArray, added: Item) -> LaurelError:
	var full := LaurelError.new("queue_full", "%d scores are waiting." % COUNT_MAX)
	var scores := _Spare.new(_notes("columns"))
	var verified := _notes("verified")
	for item: Item in Array(names).map(_read) + [added]:
		if item and not _is_run(item, verified):
			scores.add(item._name, item.submission, item._sent_at != 0)
	var file := scores.find()
	var error := _write(added) if file else full
	if error:
		return error
	_held.erase(file)
	var spare := _read(file)
	return _refuse(spare, full) if spare else null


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


# For each leaderboard, "columns" has its columns, "verified" its verifier, and "missing" the time
# since which it has been missing.
func _notes(file: String) -> Dictionary:
	return _Wire.parse_object(_client._store.read(file).value)


func _note(file: String, id: String, value: Variant) -> void:
	var notes := _notes(file)
	if notes.get(id) == value:
		return
	if notes.size() >= _NOTES_MAX:
		notes.clear()
	notes[id] = value
	if value == null:
		notes.erase(id)
	_client._store.write(file, _Wire.stringify(notes))


func _due() -> PackedStringArray:
	var turns := []
	for file in _names():
		if file not in _held or _held[file].until <= _client._session.clock():
			turns.append([_failed_flushes.get(file, 0) / _FAILURES_BEFORE_PASSING, file])
	turns.sort()
	return PackedStringArray(turns.map(func(turn: Array) -> String: return turn[1]))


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
