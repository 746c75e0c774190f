"""The changes that time makes to a leaderboard: seasons close, results settle, and old seasons and idle players expire."""

from datetime import UTC, datetime, time, timedelta

from twin.board import Board
from twin.rewards import Payout, conclude
from twin.runs import RunBoard
from twin.seasons import Season


def pass_time(board: Board, now: datetime) -> None:
    if snapshot := board.snapshots.pass_time(now, board.definition, board.moderation, lambda: board.withheld(board.all_time)):
        conclude(board, snapshot, now)
    due = {season: season.seals_at for season in board.seasons() if not season.is_sealed and season.seals_at and season.seals_at <= now}
    if isinstance(board, RunBoard):
        board.expire_runs(now)
        due = {season: due[season] for season in due if not board.postpones(season, now)}
    for season in sorted(due, key=lambda season: due[season]):
        close(board, season, now)
        expire_seasons(board, season.window, now)
    if days := board.definition.get("expire", {}).get("idle_days"):
        unsealed = [season for season in board.seasons() if not season.is_sealed]
        for user in list(board.all_time.entries):
            deadline = datetime.combine(board.last_days[user] + timedelta(days + 1), time(), UTC)
            if now < deadline or any(season.end <= deadline and user in season.table.entries for season in unsealed):
                continue
            for table in [board.all_time] + [season.table for season in unsealed]:
                table.remove(user)
            board.journal.add("entry.expired", user=user)


def close(board: Board, season: Season, now: datetime) -> None:
    definition, season.retired = board.terms(season)
    season.definition, season.review_count = dict(definition), board.moderation.count
    board.journal.add_closing(season.query, board.shown_rows(season.table), is_backfill=season.is_backfill)
    if board.settles(season):
        payout = Payout(board, season, now)
        season.hold = definition.get("hold_claims") or ("runs" if payout.withheld else None)
        if not payout.must_wait():
            payout.settle("closing")
            season.claimable_since = min(now, season.overtime) if season.overtime else season.seals_at
    elif not season.is_backfill:
        conclude(board, season, now)


def expire_seasons(board: Board, name: str, now: datetime) -> None:
    if kept := board.definition.get("expire", {}).get("seasons_kept"):
        closed = [season for season in board.seasons() if season.window == name and season.is_sealed]
        for season in sorted(closed, key=lambda season: season.start)[:-kept]:
            since = season.claimable_since if board.rewards(season) else None
            if not (season.hold or (since and (season.unannounced or now < since + (season.end - season.start) / 2))):
                season.seals_at = None
                board.journal.add("season.removed", **season.query)
