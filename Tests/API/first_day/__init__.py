"""A studio's first day in a browser: one script for the test, the film and the sheets."""
