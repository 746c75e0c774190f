"""Runs every route, page, form and Redis command against every kind of project, leaderboard and credential."""
