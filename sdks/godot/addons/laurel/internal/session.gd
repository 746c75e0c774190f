extends Node
## Requests by the rules of docs/reference/sdks.md: timeouts, retries, signatures and streams.

## A submitted score waits for a verdict. No stream reports that.
signal score_pending
signal _frame

const Account := preload("account.gd")
const Transport := preload("transport.gd")
const Wire := preload("wire.gd")

const SESSIONS := "/v1/sessions"
## The server writes to a stream at least every 15 seconds.
const SILENCE_SECONDS_MAX := 45.0
const IDLE_SECONDS_MAX := 30.0

static var _urls := RegEx.create_from_string(
	r"^(https?://)(?|\[([^]]+)\]|([^:/\s]+))(?::(\d+))?(/\S*)?$"
)
static var _unprintable := RegEx.create_from_string("[^ -~]")

## Whether the client has left the tree.
var is_closed := false

var _client: LaurelClient
# Not the global generator, which a game may have seeded for its replays.
var _random := RandomNumberGenerator.new()
var _idle: HTTPClient
var _idle_url := ""
var _idle_since := 0.0


class Request:
	var method: String
	var path: String
	var body: String
	var headers := {}
	## Overrides the client's setting, unless it is 0.
	var tries := 0
	## The Unix time of the first attempt in milliseconds, or 0.
	var sent_at := 0
	var stream: LaurelLive
	## The live board that the request ends with.
	var poller: LaurelLive

	func _init(verb: String, target: String, json: Variant = null, fields := {}) -> void:
		method = verb
		path = target
		if json != null:
			body = json if json is String else Wire.stringify(json)
			headers["content-type"] = "application/json"
		for field: String in fields:
			if str(fields[field]) != "":
				headers[field.to_lower()] = str(fields[field])
		if has_scores() and key() == "":
			headers["idempotency-key"] = Wire.random_key()

	func has_scores() -> bool:
		return path.begins_with("/v1/scores/")

	func key() -> String:
		return headers.get("idempotency-key", "")

	func is_repeatable() -> bool:
		var is_ranks := method == "POST" and path.get_slice("?", 0).ends_with("/ranks")
		return key() != "" or method in ["GET", "PUT"] or is_ranks or path == SESSIONS


func _init(client: LaurelClient) -> void:
	_client = client
	process_mode = PROCESS_MODE_ALWAYS


func _enter_tree() -> void:
	is_closed = false


func _process(_delta: float) -> void:
	_frame.emit()


# Lets streams and the queue return. Godot reports suspended coroutines as leaks.
func _exit_tree() -> void:
	is_closed = true
	_frame.emit()


func send(request: Request) -> LaurelResponse:
	# An attachment gets a second per 16 KiB, or a slow uplink would block the queue for ever.
	var allowance := floorf(request.body.length() / 16384.0)
	var end := clock() + _client.deadline + allowance
	var tries := maxi(1, request.tries if request.tries else _client.tries)
	var response: LaurelResponse
	for count in tries:
		if request.sent_at == 0:
			request.sent_at = Wire.now_ms()
		elif request.key() != "":
			# A day if the clock was set back.
			var age_ms := Wire.now_ms() - request.sent_at
			request.headers["idempotency-age"] = str(86400 if age_ms < 0 else ceili(age_ms / 1e3))
		response = await _attempt(request, minf(end, clock() + _client.timeout + allowance))
		var error := response.error
		if error == null:
			break
		error.idempotency_key = request.key()
		var pause := _backoff(_client.delay, count, 5.0, error)
		var again := error.is_retryable() if request.is_repeatable() else error.status == 429
		if not again or count + 1 == tries or clock() + pause >= end or _is_dropped(request):
			break
		await _sleep(pause)
	if request.path == "/v1/scores/update":
		var places: Array = response.json.get("results", [response.json])
		if places.any(func(place: Dictionary) -> bool: return place.get("pending", false)):
			score_pending.emit()
	return response


## In a web export, HTTPClient.close() doesn't cancel the request. Each stopped stream would keep
## one of the browser's six connections for minutes.
static func can_stream() -> bool:
	return not OS.has_feature("web")


## Follows server-sent events until the stream is stopped or refused.
func watch(path: String, stream: LaurelLive) -> void:
	# Lets the caller connect the signals.
	await next_frame()
	while _is_wanted(stream):
		var error := await listen(path, stream)
		if _is_wanted(stream):
			stream._report(error)
		if _is_wanted(stream):
			await back_off(stream._failures - 1, error)


## Passes on the events of one connection, and returns why it ended.
func listen(path: String, stream: LaurelLive) -> LaurelError:
	if not can_stream():
		return LaurelError.new("misuse", "Web exports have no streams. Use a leaderboard's live().")
	var request := Request.new("GET", path)
	request.stream = stream
	return (await _attempt(request, clock() + SILENCE_SECONDS_MAX)).error


## The pause between the attempts of a stream or the queue.
func back_off(count: int, error: LaurelError) -> void:
	await _sleep(_backoff(5 * _client.delay, count, 30.0, error))


## Seconds of real time, which ignore pauses and the time scale.
func clock() -> float:
	return Time.get_ticks_usec() / 1e6


func next_frame() -> Signal:
	return _frame


func _sleep(seconds: float) -> void:
	var end := clock() + seconds
	await next_frame()
	while clock() < end and not is_closed:
		await next_frame()


func _backoff(delay: float, count: int, longest: float, error: LaurelError) -> float:
	var asked := error.retry_after if error else 0
	return asked + _random.randf() * minf(longest, delay * (1 << mini(count, 30)))


# Sends a request, and once more with a new token if the server refuses the old one.
func _attempt(request: Request, end: float, refused: Account.Bearer = null) -> LaurelResponse:
	if request.path == SESSIONS:
		return await _exchange(request, _client.publishable_key, end)
	var bearer := _client._account.bearer(refused)
	while not bearer.is_ready:
		if clock() >= end:
			bearer.is_abandoned = true
			return LaurelResponse._failure("timeout", "No token arrived in time.")
		await next_frame()
	if bearer.error:
		return LaurelResponse._failed(bearer.error._for_renewal())
	var response := await _exchange(request, bearer.text, end)
	var error := response.error
	var is_expired := error and error.status == 401 and error.code != "login_refused"
	if is_expired and bearer.is_renewable and refused == null:
		return await _attempt(request, end, bearer)
	return response


func _exchange(request: Request, credential: String, end: float) -> LaurelResponse:
	var url := _urls.search(_client.url.strip_edges().rstrip("/"))
	var headers := _headers(request, credential)
	if url == null:
		return LaurelResponse._failure("misuse", "url must begin with http:// or https://.")
	if _unprintable.search(" ".join(headers.keys() + headers.values() + [request.path])):
		return LaurelResponse._failure("misuse", "Paths, keys and headers must be printable ASCII.")
	var http := _connection(url)
	var path := url.get_string(4) + request.path
	var transport := Transport.new(http, request.method, path, headers, request.body)
	while not _is_dropped(request):
		transport.advance()
		if request.stream and _is_event_stream(transport) and transport.body:
			end = clock() + SILENCE_SECONDS_MAX
			request.stream._receive(transport.body)
			transport.body = PackedByteArray()
		if transport.is_done or clock() >= end:
			break
		await next_frame()
	if transport.is_reusable():
		_idle = http
		_idle_url = url.subject
		_idle_since = clock()
	else:
		http.close()
	var response := _response(transport)
	if request.stream and response.error == null:
		response.error = LaurelError._bad_answer()
	return response


func _connection(url: RegExMatch) -> HTTPClient:
	var http := _idle
	_idle = null
	var is_fresh := _idle_url == url.subject and clock() - _idle_since < IDLE_SECONDS_MAX
	if http == null or not is_fresh or http.poll() != OK:
		var port := url.get_string(3).to_int() if url.get_string(3) else -1
		var tls := _client.tls_options if url.get_string(1) == "https://" else null
		http = HTTPClient.new()
		http.connect_to_host(url.get_string(1) + url.get_string(2), port, tls)
	return http


func _headers(request: Request, credential: String) -> Dictionary:
	var headers := request.headers.duplicate()
	if credential:
		headers["authorization"] = "Bearer " + credential.strip_edges()
	if _client.project:
		headers["laurel-project"] = _client.project
	if _client.submit_secret and request.has_scores():
		var time := int(Time.get_unix_time_from_system())
		var nonce := Wire.random_key()
		var message := ("%d.%s.%s" % [time, nonce, request.body]).to_utf8_buffer()
		var secret := _client.submit_secret.to_utf8_buffer()
		var digest := Crypto.new().hmac_digest(HashingContext.HASH_SHA256, secret, message)
		headers["laurel-signature"] = "t=%d,n=%s,v1=%s" % [time, nonce, digest.hex_encode()]
	return headers


func _is_wanted(stream: LaurelLive) -> bool:
	return not stream.is_stopped and not is_closed


func _is_dropped(request: Request) -> bool:
	var live := request.stream if request.stream else request.poller
	return live != null and not _is_wanted(live)


func _is_event_stream(transport: Transport) -> bool:
	return transport.status == 200 and "event-stream" in transport.headers.get("content-type", "")


func _response(transport: Transport) -> LaurelResponse:
	if not transport.is_done:
		return LaurelResponse._failure("timeout", "No response from %s." % _client.url)
	if transport.failure:
		return LaurelResponse._failure("network", transport.failure)
	if _is_event_stream(transport):
		return LaurelResponse._failure("network", "The server closed the stream.")
	var response := LaurelResponse.new()
	var type: String = transport.headers.get("content-type", "")
	var is_ok := transport.status < 300
	if is_ok and (transport.status == 204 or "octet-stream" in type or "ndjson" in type or "csv" in type):
		response.bytes = transport.body
		return response
	var json: Variant = Wire.parse(transport.body.get_string_from_utf8()) if "json" in type else null
	if is_ok and json is Dictionary:
		response.json = json
		return response
	var is_problem: bool = "problem+json" in type and json is Dictionary and json.get("code") is String
	response.error = LaurelError._from_problem(json) if is_problem else LaurelError._bad_answer()
	response.error.status = transport.status
	response.error.request_id = transport.headers.get("x-request-id", "")
	var wait: String = transport.headers.get("retry-after", "")
	response.error.retry_after = maxi(0, wait.to_int()) if wait.is_valid_int() else 0
	return response
