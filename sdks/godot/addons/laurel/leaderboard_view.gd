class_name LaurelLeaderboardView
extends PanelContainer
## A live leaderboard that highlights the signed-in player. It follows your theme, and disconnects
## while it is hidden. Instantiate leaderboard_view.tscn, and call [method refresh] after changing
## a property from code.

## A row was double-clicked or confirmed with the keyboard or gamepad.
signal entry_activated(entry: LaurelEntry)

@export var leaderboard := ""
## Empty for the all-time ranking.
@export var window := ""
## Such as country:NO.
@export var dimension := ""
@export_range(1, 100) var rows := 10
## By default the leaderboard's title.
@export var title := ""
@export var highlight := Color(0.3, 0.7, 0.45, 0.35)
## By default the Laurel autoload.
@export var client: LaurelClient

var _live: LaurelLive
var _needs_title := false

@onready var _title: Label = %Title
@onready var _table: Tree = %Table
@onready var _status: Label = %Status


func _ready() -> void:
	if client == null:
		client = get_node_or_null("/root/Laurel")
	if client:
		client.player_changed.connect(refresh)
	_table.set_column_expand(0, false)
	_table.set_column_clip_content(1, true)
	_table.set_column_expand(2, false)
	_table.item_activated.connect(func() -> void: entry_activated.emit(_selected()))
	visibility_changed.connect(refresh)
	tree_entered.connect(refresh)
	refresh()


func _exit_tree() -> void:
	if _live:
		_live.stop()


func refresh() -> void:
	if _live:
		_live.stop()
	if not is_node_ready() or not is_inside_tree() or not is_visible_in_tree():
		return
	_table.clear()
	_title.text = title if title else leaderboard
	_needs_title = title.is_empty()
	if client == null or leaderboard.is_empty():
		_status.text = "Enable the Laurel plugin, and set this node's leaderboard."
		return
	_status.text = "Loading…"
	var query := {"window": window, "dimension": dimension, "limit": rows, "user": client.user}
	_live = client.leaderboard(leaderboard).live(query)
	_live.page_changed.connect(_show_page)
	_live.waiting.connect(_show_error.bind("Offline. Reconnecting…"))
	_live.ended.connect(_show_error.bind("The leaderboard is unavailable."))


func _show_page(page: LaurelPage) -> void:
	var selected := _selected()
	var entries: Array[LaurelEntry] = page.entries.duplicate()
	var me := page.me.user if page.me else ""
	if me and not entries.any(func(entry: LaurelEntry) -> bool: return entry.user == me):
		entries.append(page.me)
	_table.clear()
	_table.create_item()
	for entry in entries:
		var row := _add_row(entry, entry.user == me)
		if selected and selected.user == entry.user:
			row.select(0)
	_status.text = tr_n("%d player", "%d players", page.total) % page.total if entries else "No scores yet."
	if _needs_title:
		_load_title()


func _add_row(entry: LaurelEntry, is_mine: bool) -> TreeItem:
	var row := _table.create_item()
	row.set_metadata(0, entry)
	row.set_text(0, str(entry.rank))
	row.set_text(1, _name_of(entry))
	row.set_text(2, entry.display)
	for column: int in [0, 2]:
		row.set_text_alignment(column, HORIZONTAL_ALIGNMENT_RIGHT)
		row.set_text_overrun_behavior(column, TextServer.OVERRUN_NO_TRIMMING)
	if is_mine:
		for column in _table.columns:
			row.set_custom_bg_color(column, highlight)
	return row


func _name_of(entry: LaurelEntry) -> String:
	if entry.name:
		return entry.name
	return tr("Guest %s") % entry.user.substr(7, 8) if entry.user.begins_with("_guest:") else entry.user


func _selected() -> LaurelEntry:
	var row := _table.get_selected()
	return row.get_metadata(0) if row else null


func _load_title() -> void:
	_needs_title = false
	var stream := _live
	var definition := await client.leaderboard(leaderboard).describe()
	if stream == _live and definition.title:
		_title.text = definition.title


func _show_error(error: LaurelError, message: String) -> void:
	if _status.text != message:
		push_warning("Leaderboard %s: %s" % [leaderboard, error])
	_status.text = message
