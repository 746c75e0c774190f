extends Label
## Tells the player about their newest run that waits, and about the newest of all if it has failed,
## now or before.

# A server decides within seconds, but a moderator may take days.
const PAUSE_SECONDS_MAX := 60.0

var _board: LaurelLeaderboard
var _dimension := ""
var _own_scores := []
# The IDs of the runs whose rejection or expiry the player has seen.
var _failed := {}
# Tells responses for an earlier read apart.
var _reads := 0
var _timer := Timer.new()


func _init() -> void:
	name = "RunNotice"
	visible = false
	autowrap_mode = TextServer.AUTOWRAP_WORD_SMART
	custom_minimum_size.x = 240
	_timer.one_shot = true
	_timer.process_mode = PROCESS_MODE_ALWAYS
	_timer.timeout.connect(func() -> void: _read(minf(2 * _timer.wait_time, PAUSE_SECONDS_MAX)))
	add_child(_timer)


## Call it for each page. A changed entry suggests a verdict, so it reads the runs again.
func follow(board: LaurelLeaderboard, dimension: String, own_scores: Array) -> void:
	if _board == null:
		board._client._session.score_pending.connect(_read)
	elif own_scores == _own_scores:
		return
	_board = board
	_dimension = dimension
	_own_scores = own_scores
	_read()


func stop() -> void:
	if _board and is_instance_valid(_board._client):
		_board._client._session.score_pending.disconnect(_read)
	_board = null
	_reads += 1
	_timer.stop()
	_show([])


func _read(pause := 1.0) -> void:
	_timer.stop()
	_reads += 1
	var turn := _reads
	var runs: Array[LaurelRun] = []
	var query := {"user": _board._client._account.acting_user(), "limit": 100}
	while query.get("cursor") != "":
		var page := await _board.runs(query)
		if turn != _reads:
			return
		if page.error:
			if page.error.is_retryable() or page.error.code == "bad_answer":
				_timer.start(pause + page.error.retry_after)
			return
		runs.append_array(page.runs.filter(_is_shown))
		query["cursor"] = page.next_cursor
	_show(runs)
	# A failed run may be reopened.
	if runs.any(_is_waiting) or (runs and _has_failed(runs[-1])):
		_timer.start(pause)


# A run needn't name a player's dimension, such as their country.
func _is_shown(run: LaurelRun) -> bool:
	var by := _dimension.get_slice(":", 0)
	return by not in run.dimensions or "%s:%s" % [by, run.dimensions[by]] == _dimension


func _is_waiting(run: LaurelRun) -> bool:
	return run.is_waiting()


func _has_failed(run: LaurelRun) -> bool:
	return run.state in ["rejected", "expired"]


func _show(runs: Array[LaurelRun]) -> void:
	var waiting := runs.filter(_is_waiting)
	var sentences := PackedStringArray()
	if runs and _has_failed(runs[-1]):
		_failed[runs[-1].id] = true
	if waiting and waiting[-1].id in _failed:
		sentences.append(tr("Your score of %s is being checked again.") % waiting[-1].display)
	elif waiting:
		sentences.append(tr("Your score of %s is waiting for verification.") % waiting[-1].display)
	if runs and runs[-1].state == "accepted" and runs[-1].id in _failed:
		sentences.append(tr("Your score of %s was accepted after all.") % runs[-1].display)
	if runs and runs[-1].state == "expired":
		sentences.append(tr("Your score of %s wasn't verified in time.") % runs[-1].display)
	if runs and runs[-1].state == "rejected":
		sentences.append_array([tr("Your score of %s was rejected.") % runs[-1].display, runs[-1].reason])
	text = " ".join(sentences).strip_edges()
	visible = not sentences.is_empty()
