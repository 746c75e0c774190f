class_name LaurelLeaderboardView
extends PanelContainer
## A live leaderboard that highlights the signed-in player. It follows your theme, and disconnects
## while it is hidden. Instantiate leaderboard_view.tscn, and call [method refresh] after changing
## a property from code.

## A row was double-clicked or confirmed with the keyboard or gamepad.
signal entry_activated(entry: LaurelEntry)

enum ViewTab { TOP, AROUND_ME, FRIENDS }

const _RunNotice := preload("internal/run_notice.gd")
const _MAIN := "main"
const _STANDINGS := "standings"
const _SCORES := "scores"
# selected_level has its own words for two rankings.
const _LEVEL_WORDS := {_STANDINGS: "overall", _SCORES: "any"}

@export var leaderboard := ""
## Empty for the all-time ranking.
@export var window := ""
## Such as scores, clans or country:NO. It turns the level picker off. By default the main ranking.
@export var ranking_name := ""
## The older spelling of [member ranking_name], for a dimension's value.
@export var dimension := ""
## The picker's choice: a level such as track:alps, "overall" for the standings, or "any" for all
## levels mixed. By default the main ranking.
@export var selected_level := ""
@export var selected_tab := ViewTab.TOP
@export var show_level_picker := true
## The tabs appear once the player is known.
@export var show_tabs := true
@export_range(1, 100) var rows := 10
## By default the leaderboard's title.
@export var title := ""
@export var highlight := Color(0.3, 0.7, 0.45, 0.35)
## By default the Laurel autoload.
@export var client: LaurelClient

var _live: LaurelLive
var _needs_definition := false
var _has_standings := false
var _is_verified := false
# Replaces the main ranking where there is none, and among friends, whom clans and cohorts don't rank.
var _fallback := _SCORES
# The error code with which the server has refused the main ranking.
var _refusal := ""
# The ranking that the latest page has named.
var _resolved := ""
# Tells responses for an earlier refresh apart.
var _refreshes := 0

@onready var _title: Label = %Title
@onready var _table: Tree = %Table
@onready var _status: Label = %Status
# Made here, so that a game's own copy of the scene needn't have them.
@onready var _level_picker := OptionButton.new()
@onready var _tab_bar := TabBar.new()
@onready var _run_notice := _RunNotice.new()


func _ready() -> void:
	if client == null:
		client = get_node_or_null("/root/Laurel")
	if client:
		client.player_changed.connect(refresh)
	_table.set_column_expand(0, false)
	_table.set_column_clip_content(1, true)
	_table.set_column_expand(2, false)
	_table.item_activated.connect(func() -> void: entry_activated.emit(_selected()))
	_add_controls()
	visibility_changed.connect(refresh)
	tree_entered.connect(refresh)
	refresh()


func _exit_tree() -> void:
	_stop_watching()


func refresh() -> void:
	_stop_watching()
	if not is_node_ready() or not is_inside_tree() or not is_visible_in_tree():
		return
	_table.clear()
	_level_picker.hide()
	_tab_bar.hide()
	_title.text = title if title else leaderboard
	if client == null or leaderboard.is_empty():
		_status.text = "Enable the Laurel plugin, and set this node's leaderboard."
		return
	_status.text = "Loading…"
	_has_standings = false
	_refusal = ""
	_resolved = ""
	# Lets the parent's _ready set the client's options.
	_load_definition.call_deferred(_refreshes)


## The query that selects the shown ranking, for example to fetch an entry's attachment. The
## standings and clans have no attachments.
func ranking() -> Dictionary:
	var shown := _shown_ranking()
	# Servers before 0.4.0 know only the older spelling.
	if shown == _STANDINGS:
		return {"window": window, "standings": true}
	if shown == _SCORES or ":" in shown:
		return {"window": window, "dimension": "" if shown == _SCORES else shown}
	return {"window": window, "ranking": shown}


func _add_controls() -> void:
	for label: String in ["Top", "Around me", "Friends"]:
		_tab_bar.add_tab(label)
	_tab_bar.clip_tabs = false
	_level_picker.fit_to_longest_item = false
	_level_picker.text_overrun_behavior = TextServer.OVERRUN_TRIM_ELLIPSIS
	_title.add_sibling(_level_picker)
	_level_picker.add_sibling(_tab_bar)
	_status.add_sibling(_run_notice)
	_tab_bar.tab_changed.connect(_on_tab_picked)
	_level_picker.item_selected.connect(_on_level_picked)


func _on_tab_picked(index: int) -> void:
	if index != selected_tab:
		selected_tab = index as ViewTab
		_watch()


func _on_level_picked(index: int) -> void:
	var choice: String = _level_picker.get_item_metadata(index)
	selected_level = _LEVEL_WORDS.get(choice, choice)
	_watch()


func _wanted_ranking() -> String:
	if ranking_name or dimension:
		return ranking_name if ranking_name else dimension
	if selected_level in _LEVEL_WORDS.values():
		return _LEVEL_WORDS.find_key(selected_level)
	return selected_level if selected_level else _MAIN


func _shown_ranking() -> String:
	if _resolved:
		return _resolved
	var wanted := _wanted_ranking()
	# A server before 0.4.0 doesn't know the parameter.
	if wanted == _MAIN and _refusal == "unknown_parameter":
		return _STANDINGS if _has_standings else _SCORES
	var is_among_friends := _shown_tab() == ViewTab.FRIENDS
	if (wanted == _MAIN and _refusal) or (is_among_friends and (wanted == _MAIN or _is_clans(wanted))):
		return _fallback
	return wanted


func _is_clans(choice: String) -> bool:
	return choice.get_slice(".", 0) == "clans" and ":" not in choice


func _shown_tab() -> ViewTab:
	return selected_tab if client and client._account.acting_user() else ViewTab.TOP


func _stop_watching() -> void:
	_refreshes += 1
	if _live:
		_live.stop()
		_run_notice.stop()
	_live = null


func _watch() -> void:
	if _live:
		_live.stop()
		_run_notice.stop()
	_table.clear()
	_resolved = ""
	_select_shown()
	_status.text = "Loading…"
	_tab_bar.visible = show_tabs and client._account.acting_user() != ""
	_tab_bar.current_tab = selected_tab
	var query := ranking().merged({"user": client.user})
	match _shown_tab():
		ViewTab.TOP:
			query["limit"] = rows
		ViewTab.AROUND_ME:
			query["radius"] = floori((rows - 1) / 2.0)
		ViewTab.FRIENDS:
			query.merge({"friends": true, "limit": rows})
	_live = client.leaderboard(leaderboard).live(query)
	_live.page_changed.connect(_show_page)
	_live.waiting.connect(_show_error.bind("Offline. Reconnecting…"))
	_live.ended.connect(_on_ended.bind(query.get("ranking") == _MAIN))


func _on_ended(error: LaurelError, is_main: bool) -> void:
	if is_main and error.code in ["invalid_parameter", "unknown_parameter"]:
		_refusal = error.code
		_watch()
	else:
		_show_error(error, "The leaderboard is unavailable.")


func _show_page(page: LaurelPage) -> void:
	if page.ranking != _resolved:
		_resolved = page.ranking
		_select_shown()
	var is_clans := _is_clans(_shown_ranking())
	var selected := _selected()
	var entries: Array[LaurelEntry] = page.entries.duplicate()
	var me := page.me.user if page.me else ""
	if me and not entries.any(func(entry: LaurelEntry) -> bool: return entry.user == me):
		entries.append(page.me)
	_table.clear()
	_table.columns = 4 if is_clans or _shown_ranking() == _STANDINGS else 3
	_table.set_column_expand(_table.columns - 1, false)
	_table.create_item()
	for entry in entries:
		var row := _add_row(entry, entry.user == me)
		if selected and selected.user == entry.user:
			row.select(0)
	var count := tr_n("%d clan", "%d clans", page.total) if is_clans else tr_n("%d player", "%d players", page.total)
	_status.text = count % page.total if entries else "No scores yet."
	if _shown_tab() == ViewTab.AROUND_ME and entries.is_empty():
		_status.text = "You have no score here yet."
	elif _shown_tab() == ViewTab.FRIENDS and page.total == (1 if me else 0):
		_status.text = "No friend has a score here yet."
	if _is_verified and client._account.acting_user():
		var own_scores := page.me.scores if page.me else []
		_run_notice.follow(client.leaderboard(leaderboard), ranking().get("dimension", ""), own_scores)
	if _needs_definition:
		_load_definition(_refreshes)


func _add_row(entry: LaurelEntry, is_mine: bool) -> TreeItem:
	var row := _table.create_item()
	row.set_metadata(0, entry)
	row.set_text(0, str(entry.relative_rank if entry.relative_rank else entry.rank))
	row.set_text(1, ("[%s] " % entry.tag if entry.tag else "") + _name_of(entry))
	row.set_text(2, entry.display)
	if entry.members:
		row.set_text(3, tr_n("%d member", "%d members", entry.members) % entry.members)
	elif _table.columns == 4:
		row.set_text(2, entry.json.get("display", str(entry.score)))
		row.set_text(3, tr_n("%d level", "%d levels", entry.scores[1]) % entry.scores[1])
	for column: int in [0] + range(2, _table.columns):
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


# If it fails, the live board reports why, and its next page tries again.
func _load_definition(turn: int) -> void:
	if turn != _refreshes:
		return
	_needs_definition = false
	var definition := await client.leaderboard(leaderboard).describe()
	if turn != _refreshes:
		return
	_needs_definition = definition.error != null
	if definition.title and title.is_empty():
		_title.text = definition.title
	var rule: Variant = definition.json.get("standings")
	_has_standings = rule is Dictionary
	_is_verified = definition._verifier() != null
	var is_run := func(each: Variant) -> bool: return each is Dictionary and each.get("of") == "run"
	var dimensions: Variant = definition.json.get("dimensions")
	var has_levels: bool = dimensions is Array and dimensions.any(is_run)
	var named := str(definition.json.get("main_ranking"))
	if named == _SCORES or ":" in named:
		_fallback = named
	elif has_levels and not _has_standings:
		var first := await _first_level()
		if turn != _refreshes:
			return
		_fallback = first
	else:
		_fallback = _STANDINGS if _has_standings else _SCORES
	if _live == null or definition.error == null:
		_watch()
	if show_level_picker and has_levels and ranking_name.is_empty() and dimension.is_empty():
		_load_levels(turn, rule.dimension if rule else "")


func _first_level() -> String:
	var query := {"limit": 100, "user": null}
	while query.get("cursor") != "":
		var page := await client.leaderboard(leaderboard).levels(query)
		for level in page.levels:
			if not level.retired:
				return page.by + ":" + level.value
		query["cursor"] = page.next_cursor
	return _SCORES


func _load_levels(turn: int, by: String) -> void:
	_level_picker.clear()
	if _has_standings:
		_add_level("Overall", _STANDINGS)
	if not _has_standings or _SCORES in [_wanted_ranking(), _fallback]:
		_add_level("All levels", _SCORES)
	_level_picker.show()
	var query := {"by": by, "limit": 1000, "user": null}
	while query.get("cursor") != "":
		var page := await client.leaderboard(leaderboard).levels(query)
		if turn != _refreshes:
			return
		for level in page.levels:
			var choice := page.by + ":" + level.value
			if not level.retired or choice in [selected_level, _fallback]:
				_add_level(level.title if level.title else level.value, choice)
		query["cursor"] = page.next_cursor


func _add_level(label: String, choice: String) -> void:
	var index := _level_picker.item_count
	_level_picker.add_item(label)
	_level_picker.set_item_metadata(index, choice)
	if choice == _shown_ranking():
		_level_picker.select(index)


# Only a page tells whether the main ranking is one of clans or a cohort, which the picker then gets.
func _select_shown() -> void:
	var shown := _shown_ranking()
	for index in _level_picker.item_count:
		if _level_picker.get_item_metadata(index) == shown:
			_level_picker.select(index)
			return
	if _is_clans(shown):
		_add_level("Clans", shown)
	elif shown.begins_with("cohort:"):
		_add_level(tr("Cohort %s") % shown.get_slice(":", 1), shown)


func _show_error(error: LaurelError, message: String) -> void:
	if _status.text != message:
		push_warning("Leaderboard %s: %s" % [leaderboard, error])
	_status.text = message
