extends Control
## Click to run a lap, also offline. Double-click a row to race that player's ghost.

const LEADERBOARD := "harbour"
const STEPS := 10

var _started_at := 0
# The time of each step in milliseconds. A ghost is these times as bytes.
var _steps := PackedInt32Array()
var _ghost := PackedInt32Array()

# Your own scripts can just say Laurel. This one must also load while the plugin is disabled.
@onready var _laurel: LaurelClient = get_node("/root/Laurel")


func _ready() -> void:
	_laurel.queue.sent.connect(_on_sent)
	_laurel.queue.refused.connect(_on_refused)
	_laurel.queue.waiting.connect(_on_waiting)
	var player := await _laurel.sign_in()
	%Name.text = player.name
	%News.text = player.error.detail if player.error else "Click Run ten times."


func _process(_delta: float) -> void:
	%You.value = _steps.size()
	%Ghost.value = _ghost.bsearch(Time.get_ticks_msec() - _started_at) if _steps else 0


func _on_run_pressed() -> void:
	if _steps.is_empty():
		_started_at = Time.get_ticks_msec()
	_steps.append(Time.get_ticks_msec() - _started_at)
	if _steps.size() == STEPS:
		_laurel.queue.submit(LEADERBOARD, _steps[-1], {"attachment": _steps.to_byte_array()})
		_steps.clear()


func _on_name_submitted(text: String) -> void:
	var player := await _laurel.set_player_name(text)
	%News.text = player.error.detail if player.error else "Name saved."


func _on_entry_activated(entry: LaurelEntry) -> void:
	if entry.attachment_bytes == 0:
		%News.text = "That row has no ghost."
		return
	var ghost := await _laurel.leaderboard(LEADERBOARD).attachment(entry.user, $Board.ranking())
	# Another player's device wrote these bytes, so check them.
	if ghost.bytes.size() == STEPS * 4:
		_ghost = ghost.bytes.to_int32_array()
		%News.text = "The time to beat is %s." % entry.display
	elif ghost.error and ghost.error.code == "recording_withheld":
		%News.text = "You can race that ghost once the season is over."
	else:
		%News.text = ghost.error.detail if ghost.error else "That lap has no ghost."


func _on_sent(_item: LaurelQueue.Item, place: LaurelPlace) -> void:
	var shown: String = $Board.window
	var rank := place.rank
	for each in place.windows:
		if each.window == shown:
			rank = each.rank
	%News.text = ("Rank %d, once verified." if place.pending else "Your rank is %d.") % rank


func _on_refused(_item: LaurelQueue.Item, error: LaurelError) -> void:
	%News.text = "The lap didn't count: %s" % error.detail


func _on_waiting(error: LaurelError) -> void:
	%News.text = "The lap is kept for later: %s" % error.detail
