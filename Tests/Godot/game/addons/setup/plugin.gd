@tool
extends EditorPlugin


func _ready() -> void:
	await EditorInterface.get_resource_filesystem().sources_changed
	EditorInterface.set_plugin_enabled("laurel", true)
	ProjectSettings.save()
