extends Node
## A client's live boards. They share one stream, and each polls while that doesn't carry it.

const Session := preload("session.gd")

const SUBSCRIPTION_COUNT_MAX := 20
const QUERY_LENGTH_MAX := 7000

var _client: LaurelClient
var _session: Session:
	get:
		return _client._session
var _boards: Array[LaurelLive] = []
var _connection := LaurelLive.new()
# The backoff outlasts a change of subscriptions.
var _is_down := false
var _failures := 0
var _retry_at := 0.0


func _init(client: LaurelClient) -> void:
	_client = client


func follow(live: LaurelLive) -> void:
	# Lets the caller connect the signals.
	await _session.next_frame()
	_boards.append(live)
	_reconnect()
	# A proxy that buffers never fails, so the stream gets two seconds.
	var end := _session.clock() + (2 if Session.can_stream() else 0)
	while _session._is_wanted(live) and _session.clock() < end and not (live._shown or _is_down):
		await _session.next_frame()
	while _session._is_wanted(live):
		var error: LaurelError = null
		if not live._is_streamed:
			error = await _refresh(live)
		live._idle_polls = 1 if live._is_streamed else mini(live._idle_polls + 1, 3)
		var polled := _boards.filter(func(each: LaurelLive) -> bool: return not each._is_streamed)
		var seconds := _client.poll * maxf(live._idle_polls, polled.size() / 3.0)
		var pause := 0.75 * seconds + _session._backoff(seconds / 2, 0, seconds, error)
		await _wait(live, _session.clock() + pause)
	_boards.erase(live)
	_reconnect()


func _refresh(live: LaurelLive) -> LaurelError:
	var response := await _poll(live)
	if _session._is_wanted(live) and not live._is_streamed:
		if response.error:
			live._report(response.error)
		else:
			live._dispatch("page", response.json.merged({"leaderboard": live._board.id}))
			# The leaderboard is back, and only a new stream will carry it.
			if live._is_refused:
				_reconnect()
	return response.error


func _poll(live: LaurelLive) -> LaurelResponse:
	var path := live._board._page_path(live._query)
	if path.is_empty():
		# Any request fetches the token, which names the user.
		var error := (await live._board.describe()).error
		path = live._board._page_path(live._query)
		if path.is_empty():
			return LaurelResponse._failed(error if error else LaurelError._not_signed_in())
	var request := Session.Request.new("GET", path)
	request.poller = live
	var response := await _session.send(request)
	# As in a stream, nobody is around a player without an entry.
	if response.error and response.error.code == "unknown_user":
		return LaurelResponse.new()._read({"entries": [], "me": null, "next": null, "prev": null})
	return response


func _reconnect() -> void:
	_connection.stop()
	while Session.can_stream() and not _boards.is_empty():
		for live in _boards:
			live._is_streamed = false
			live._is_refused = false
		var connection := LaurelLive.new()
		_connection = connection
		connection.event_received.connect(_dispatch)
		# Changes that come together cause one reconnection.
		var start := maxf(_session.clock() + 0.05, _retry_at)
		await _wait(connection, start)
		if not _session._is_wanted(connection):
			return
		var error := await _session.listen(_stream_path(), connection)
		if not _session._is_wanted(connection):
			return
		# Polling finds out whether any other error concerns a ranking.
		if (error.code == "player_blocked" or error.status == 401) and not error._is_offline():
			for live: LaurelLive in _boards.duplicate():
				if not live.is_stopped:
					live._report(error)
			return
		_is_down = true
		if _session.clock() - start > 60:
			_failures = 0
		_retry_at = _session.clock() + _session._backoff(5 * _client.delay, _failures, 120.0, error)
		_failures += 1


func _stream_path() -> String:
	var pairs := PackedStringArray()
	for live in _boards:
		var pair := "subscription=" + live._subscription.uri_encode()
		var fits := "&".join(pairs).length() + pair.length() < QUERY_LENGTH_MAX
		if fits and pairs.size() < SUBSCRIPTION_COUNT_MAX and pair not in pairs:
			pairs.append(pair)
	return "/v1/live?" + "&".join(pairs)


func _dispatch(event: String, data: Dictionary) -> void:
	_is_down = false
	for live: LaurelLive in _boards.duplicate():
		if live.is_stopped or live._subscription != data.get("subscription"):
			continue
		if event == "refused":
			live._is_refused = true
			live._report(LaurelError._from_problem(data))
		else:
			live._is_streamed = live._is_streamed or event == "page"
			live._dispatch(event, data)


# Takes at least a frame, unless the stream has been stopped.
func _wait(live: LaurelLive, end: float) -> void:
	while _session._is_wanted(live):
		await _session.next_frame()
		if _session.clock() >= end:
			return
