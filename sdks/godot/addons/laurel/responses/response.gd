class_name LaurelResponse
extends RefCounted
## What every call returns. Subclasses declare the server's fields as typed properties.
##
## A field that is absent or null keeps its default. Times are Unix seconds.

const _Wire := preload("../internal/wire.gd")

## Null if the call succeeded.
var error: LaurelError
## All fields, as the server sent them.
var json: Dictionary
## A body that isn't JSON, such as an attachment.
var bytes: PackedByteArray


static func _failed(reason: LaurelError) -> LaurelResponse:
	var response := LaurelResponse.new()
	response.error = reason
	return response


static func _failure(code: String, detail: String) -> LaurelResponse:
	return _failed(LaurelError.new(code, detail))


# The required field tells Laurel's JSON from a proxy's.
func _as(type: GDScript, required: String) -> LaurelResponse:
	var typed: LaurelResponse = type.new()
	if error == null and required in json:
		return typed._read(json)
	typed.error = error if error else LaurelError._bad_answer()
	return typed


func _read(fields: Dictionary) -> LaurelResponse:
	var nested := _nested_types()
	for field: String in fields:
		var property := "next_cursor" if field == "next" else field
		var value: Variant = fields[field]
		var default: Variant = get(property)
		if value is Dictionary and field in nested:
			set(property, nested[field].new()._read(value))
		elif value is Array and default is Array:
			var type: GDScript = default.get_typed_script()
			for element: Variant in value:
				default.append(type.new()._read(element) if type else element)
		elif value is String and default is float:
			set(property, _Wire.parse_time(value) / 1000.0)
		elif value != null and (typeof(value) == typeof(default) or default is float):
			set(property, value)
	json = fields
	return self


# The classes of the properties that can be null.
func _nested_types() -> Dictionary:
	return {}
