"""Keeps the evidence of a failed start, whose directory is often temporary."""

import shutil
import tempfile
from pathlib import Path


def keep_logs(folder: Path) -> str:
    """Copies a folder's logs to a new private one. Returns a sentence that names it."""
    kept = tempfile.mkdtemp(prefix="laurel-failed-start-")
    for log in folder.glob("*.log"):
        shutil.copy(log, kept)
    return f"The logs of all processes are kept in {kept}"
