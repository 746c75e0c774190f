extends Node
## Runs the script that the first argument names. Godot continues after a script error, but a test must not.


class StrictLogger:
	extends Logger

	func _log_error(
		_function: String, _file: String, _line: int, _code: String, _rationale: String,
		_notifies: bool, type: int, _backtraces: Array[ScriptBacktrace]
	) -> void:
		if type == ERROR_TYPE_SCRIPT:
			OS.kill(OS.get_process_id())


func _ready() -> void:
	OS.add_logger(StrictLogger.new())
	add_child(load(OS.get_cmdline_user_args()[0]).new())
