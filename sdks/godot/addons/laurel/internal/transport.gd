extends RefCounted
## One HTTP exchange, advanced once per frame. Unlike HTTPRequest, it can stream a body and reuse a
## connection. It follows no redirects, which would take the credential elsewhere.

const METHODS: Array[String] = [
	"GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "TRACE", "CONNECT", "PATCH"
]
const READS_PER_FRAME_MAX := 256
const FAILURES := {
	HTTPClient.STATUS_CANT_RESOLVE: "The server's name couldn't be resolved.",
	HTTPClient.STATUS_CANT_CONNECT: "The server couldn't be reached.",
	HTTPClient.STATUS_TLS_HANDSHAKE_ERROR: "The TLS handshake failed. Check the certificate.",
}

var status := 0
## With lowercase names.
var headers := {}
var body := PackedByteArray()
var is_done := false
var failure := ""

var _http: HTTPClient
var _send: Callable
var _ends_at_close := false


func _init(
	http: HTTPClient, method: String, path: String, fields: Dictionary, text: String
) -> void:
	var lines := PackedStringArray()
	for name: String in fields:
		lines.append("%s: %s" % [name, fields[name]])
	# Godot omits it, and some load balancers then return 411.
	if text.is_empty() and method in ["POST", "PUT"] and not OS.has_feature("web"):
		lines.append("content-length: 0")
	_http = http
	_send = http.request.bind(METHODS.find(method), path, lines, text)


func advance() -> void:
	if status == 0:
		_read_head()
	if status != 0:
		_read_body()


func is_reusable() -> bool:
	var is_open := _http.get_status() == HTTPClient.STATUS_CONNECTED
	return is_done and is_open and str(headers.get("connection")).to_lower() != "close"


func _read_head() -> void:
	_http.poll()
	var state := _http.get_status()
	if _http.has_response():
		status = _http.get_response_code()
		for line in _http.get_response_headers():
			headers[line.get_slice(":", 0).to_lower()] = line.substr(line.find(":") + 1).strip_edges()
		# Browsers report the end of every body as a closed connection.
		var is_framed := _http.get_response_body_length() >= 0 or _http.is_response_chunked()
		_ends_at_close = OS.has_feature("web") or not is_framed
	elif state == HTTPClient.STATUS_CONNECTED:
		if _send.is_null() or _send.call() != OK:
			_fail()
		_send = Callable()
	elif state not in [
		HTTPClient.STATUS_RESOLVING, HTTPClient.STATUS_CONNECTING, HTTPClient.STATUS_REQUESTING
	]:
		_fail()


func _read_body() -> void:
	var reads := 0
	while _http.get_status() == HTTPClient.STATUS_BODY and reads < READS_PER_FRAME_MAX:
		var chunk := _http.read_response_body_chunk()
		if chunk.is_empty():
			break
		body.append_array(chunk)
		reads += 1
	var state := _http.get_status()
	var has_ended := state == HTTPClient.STATUS_DISCONNECTED and _ends_at_close
	if has_ended or state == HTTPClient.STATUS_CONNECTED or status == 204:
		is_done = true
	elif state != HTTPClient.STATUS_BODY:
		_fail()


func _fail() -> void:
	is_done = true
	failure = FAILURES.get(_http.get_status(), "The connection failed.")
	if OS.has_feature("web"):
		failure += " Is this page's origin in the project's cors_origins?"
