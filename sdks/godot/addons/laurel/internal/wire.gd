extends RefCounted
## JSON, URLs and times as the server reads and writes them.

static var _integers := RegEx.create_from_string(
	r'(?:"(?:[^"\\]++|\\.)*+"|-?\d++[.eE][-+.eE\d]*+)(*SKIP)(*FAIL)|-?\d++'
)
static var _controls := RegEx.create_from_string(r"[\x01-\x1f]")
static var _marker := random_key()


## Returns null for invalid JSON. Godot reads every number as a float, which rounds large scores,
## so integers pass through its parser as marked strings.
static func parse(text: String) -> Variant:
	var json := JSON.new()
	if text.is_empty() or json.parse(_integers.sub(text, '"%s$0"' % _marker, true)) != OK:
		return null
	return _restore_integers(json.data)


## Returns an empty dictionary for anything but a JSON object.
static func parse_object(text: String) -> Dictionary:
	var value: Variant = parse(text)
	return value if value is Dictionary else {}


static func stringify(value: Variant) -> String:
	# Godot writes \v, which JSON lacks, and leaves most control characters unescaped.
	var parts := JSON.stringify(value, "", false, true).split("\\\\")
	for index in parts.size():
		parts[index] = parts[index].replace("\\v", "\\u000b")
	var text := "\\\\".join(parts)
	for found in _controls.search_all(text):
		text = text.replace(found.get_string(), "\\u%04x" % found.get_string().unicode_at(0))
	return text


## A score or parameter as text, with all its digits. Lists are separated by commas.
static func text_of(value: Variant) -> String:
	if typeof(value) >= TYPE_ARRAY:
		return ",".join(Array(value).map(text_of))
	if value is float and is_finite(value):
		var is_whole: bool = value == floorf(value) and absf(value) < 2.0 ** 63
		return str(int(value)) if is_whole else JSON.stringify(value, "", false, true)
	return str(value)


## Unknown details are passed on, so that the server reports typos.
static func submission(leaderboard: String, score: Variant, details: Dictionary) -> Dictionary:
	var body := {"leaderboard": leaderboard, "scores": text_of(score).split(",")}
	for name: String in details:
		var value: Variant = details[name]
		if value is PackedByteArray:
			body[name] = Marshalls.raw_to_base64(value) if value else ""
		elif name == "at" and (value is float or value is int):
			body[name] = format_time(roundi(value * 1000))
		elif name not in ["key", "score"] and value != null:
			body[name] = value
	return body


## A name in a path, where URLs would drop "." and "..".
static func segment(name: String) -> String:
	return "%1A2e" + name.substr(1) if name in [".", ".."] else name.uri_encode()


## Leaves out null and empty values.
static func query(parameters: Dictionary) -> String:
	var pairs := PackedStringArray()
	for name: String in parameters:
		if parameters[name] != null and text_of(parameters[name]) != "":
			pairs.append("%s=%s" % [name.uri_encode(), text_of(parameters[name]).uri_encode()])
	return "?" + "&".join(pairs) if pairs else ""


static func now_ms() -> int:
	return int(Time.get_unix_time_from_system() * 1000)


static func format_time(unix_ms: int) -> String:
	var seconds := floori(unix_ms / 1000.0)
	return "%s.%03dZ" % [Time.get_datetime_string_from_unix_time(seconds), posmod(unix_ms, 1000)]


## Reads a time in UTC, and returns Unix milliseconds.
static func parse_time(text: String) -> int:
	var fraction := ("0" + text.substr(19)).to_float()
	return Time.get_unix_time_from_datetime_string(text.left(19)) * 1000 + roundi(fraction * 1000)


## Independent of the game's random seed.
static func random_key() -> String:
	return Crypto.new().generate_random_bytes(16).hex_encode()


static func _restore_integers(value: Variant) -> Variant:
	if value is Array:
		return value.map(_restore_integers)
	if value is Dictionary:
		for name: String in value:
			value[name] = _restore_integers(value[name])
	elif value is String and value.begins_with(_marker):
		var digits: String = value.trim_prefix(_marker)
		if absf(digits.to_float()) > 2.0 ** 63:
			return digits.to_float()
		return digits.to_int()
	return value
