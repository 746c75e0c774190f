@tool
extends EditorPlugin
## Adds the Laurel autoload and its project settings.


func _enter_tree() -> void:
	for setting: String in ["laurel/server/url", "laurel/server/publishable_key"]:
		if not ProjectSettings.has_setting(setting):
			ProjectSettings.set_setting(setting, "")
		ProjectSettings.set_initial_value(setting, "")
		ProjectSettings.set_as_basic(setting, true)


func _enable_plugin() -> void:
	add_autoload_singleton("Laurel", "res://addons/laurel/client.gd")


func _disable_plugin() -> void:
	remove_autoload_singleton("Laurel")
