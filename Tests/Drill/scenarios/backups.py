"""A backup location with a second writer, and one that is replaced by another installation's."""

from pathlib import Path

from drill import Drill, on_own_stage
from laureld import SMALL_SEGMENTS, Laureld, on_free_ports


def start_other(drill: Drill, location: Path) -> Laureld:
    """A node that Prometheus doesn't watch, once it has a backup."""
    node = drill.stack.enter_context(Laureld(
        drill.directory, "shards=2", SMALL_SEGMENTS, *on_free_ports("http", "admin"), f"backup={location}", data=Path("other")))
    drill.wait(lambda: node.administer("GET", "/backup/status")["state"] == "ok", "the other node has a backup")
    return node


@on_own_stage
def second_writer(drill: Drill) -> None:
    location = drill.directory / "backup"
    original = start_other(drill, location)
    pepper = (original.data / "pepper").read_text().strip()
    node = drill.start_node(f"backup={location}", f"restore-from={location}", f"pepper={pepper}")
    drill.expect("BackupFailing", doctor="another node was writing to this location")
    original.stop()
    (node.data / "backup-refused").unlink()


@on_own_stage
def foreign_location(drill: Drill) -> None:
    def mount(name: str) -> None:
        (drill.directory / "link").symlink_to(name)
        (drill.directory / "link").replace(drill.directory / "backup")

    start_other(drill, drill.directory / "foreign").stop()
    (drill.directory / "own").mkdir()
    mount("own")
    drill.start_node(f"backup={drill.directory}/backup")
    drill.settle()
    mount("foreign")
    drill.expect("BackupFailing", "BackupOld", doctor="the backup of another installation")
    mount("own")
