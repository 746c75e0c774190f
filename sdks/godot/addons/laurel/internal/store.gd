extends RefCounted
## Named texts, one file each. A write replaces a text as a whole.

const Wire := preload("wire.gd")

var _directory: String


class Text:
	var exists := false
	var value := ""
	var error: LaurelError


func _init(directory: String) -> void:
	_directory = directory


## In alphabetical order.
func names() -> PackedStringArray:
	if not DirAccess.dir_exists_absolute(_directory):
		return PackedStringArray()
	return DirAccess.get_files_at(_directory)


func read(name: String) -> Text:
	var text := Text.new()
	var file := FileAccess.open(_directory.path_join(name), FileAccess.READ)
	if file:
		text.exists = true
		text.value = file.get_as_text()
	elif FileAccess.get_open_error() != ERR_FILE_NOT_FOUND:
		text.error = _error(FileAccess.get_open_error(), name)
	return text


func write(name: String, text: String) -> LaurelError:
	DirAccess.make_dir_recursive_absolute(_directory)
	var draft := _directory.path_join("." + Wire.random_key())
	var file := FileAccess.open(draft, FileAccess.WRITE)
	if file == null:
		return _error(FileAccess.get_open_error(), name)
	# It may hold the device secret. Platforms without Unix permissions ignore this.
	FileAccess.set_unix_permissions(draft, FileAccess.UNIX_READ_OWNER | FileAccess.UNIX_WRITE_OWNER)
	var bytes := text.to_utf8_buffer()
	file.store_buffer(bytes)
	file.close()
	# Godot doesn't report a failed flush, as on a full disk.
	var result := ERR_FILE_CANT_WRITE
	if FileAccess.get_file_as_bytes(draft) == bytes:
		result = DirAccess.rename_absolute(draft, _directory.path_join(name))
	if result != OK:
		DirAccess.remove_absolute(draft)
	return _error(result, name)


func remove(name: String) -> LaurelError:
	var path := _directory.path_join(name)
	return _error(DirAccess.remove_absolute(path), name) if FileAccess.file_exists(path) else null


func _error(result: Error, name: String) -> LaurelError:
	if result == OK:
		return null
	return LaurelError.new("device_storage", "%s: %s." % [_directory.path_join(name), error_string(result)])
