"""A leaderboard of lap times on several tracks, with overall standings."""


CUP = {"columns": [{"type": "integer", "order": "asc", "format": "duration_ms"}], "dimensions": [{"name": "track", "of": "run"}],
       "standings": {"by": "sum"}}
