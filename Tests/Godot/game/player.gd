extends "console.gd"
## Operates the sample's controls, and prints the screen whenever it changes. * marks a highlighted row.

var game: Control = load("res://addons/laurel/sample/sprint.tscn").instantiate()
var board: Control = game.get_node("Board")
var table: Tree = board.get_node("%Table")
var shown := ""


func _ready() -> void:
	add_child(game)
	serve(act)


func _process(_delta: float) -> void:
	var parts := [game.get_node("%News").text, board.get_node("%Status").text, board.get_node("%Title").text]
	if table.get_root():
		for row in table.get_root().get_children():
			var mark := "*" if row.get_custom_bg_color(0) == board.highlight else ""
			parts.append(mark + " ".join(range(table.columns).map(row.get_text)))
	var picker: OptionButton = board._level_picker
	if picker.visible:
		parts.append(", ".join(range(picker.item_count).map(picker.get_item_text)))
	if board._run_notice.visible:
		parts.append(board._run_notice.text)
	if shown != " | ".join(parts):
		shown = " | ".join(parts)
		print(shown)


func act(action: Array) -> void:
	match action[0]:
		"run":
			for step in 10:
				game.get_node("%Run").pressed.emit()
				OS.delay_msec(2)
		"name":
			game.get_node("%Name").text_submitted.emit(action[1])
		"activate":
			table.get_root().get_child(0).select(0)
			table.item_activated.emit()
		"hide":
			board.hide()
		"tab":
			board._tab_bar.current_tab = action[1]
		"level":
			board._level_picker.select(action[1])
			board._level_picker.item_selected.emit(action[1])
		"ranking":
			board.ranking_name = action[1]
			board.refresh()
		"picked":
			print("picked ", board._level_picker.text, " ", board.ranking().get("dimension"))
		"user":
			print("user ", board.client.user)
