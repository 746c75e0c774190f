extends Node
## Reads JSON lines without blocking frames.

const Wire := preload("res://addons/laurel/internal/wire.gd")


## Passes each line to the handler, and quits at the end of the input.
func serve(handle: Callable) -> void:
	while true:
		var reader := Thread.new()
		reader.start(OS.read_string_from_stdin.bind(1 << 21))
		while reader.is_alive():
			await get_tree().process_frame
		var line: String = reader.wait_to_finish()
		if line.is_empty():
			break
		await handle.call(Wire.parse(line))
	get_tree().quit()
