"""What the leak test doesn't try or doesn't count, and why. Keys are patterns for whole names of trials, forms or jobs."""

# Tables that grow without a charge. docs/internals/payers.md has their bounds.
BOUNDED_TABLES = {
    "audit_log": "Trimmed to the plan's number of entries, which a test of its own reaches.",
    "anomaly_states": "One row per key or project, which appears hours after its first use.",
    **dict.fromkeys(("usage_counters", "billing_days", "billing_key_days"), "Accounting: a few rows a day, whatever the project does."),
}
# Bytes a repetition, for bounds that take thousands of repetitions to reach. Growth beyond them still fails.
ALLOWANCES = {
    r"(clear|delete|purge)Leaderboard|undoClear|top.*": (
        400, "KnownBoards has 1,024 slots, and FeedBoards forgets beyond 4,096 leaderboards."),
    r"(start|drop|adopt|undo)Replay|.* do=replay": (1000, "Each draft is a leaderboard. FeedBoards forgets beyond 512 definitions."),
    r"eraseUser.*|.* do=forget": (300, "A project's list of erasures is billed beyond 64 KiB. Erasures are never refused."),
    r"redis .* on a key|(removeEntry|eraseUser) with track.*": (200, "FeedBoards forgets beyond 4,096 leaderboards."),
    r"redis .* on (new keys|keys that stay)": (400, "KeyCache has a fixed size."),
    r"(createSession|linkAccount|signOutDevice|moderateSource|eraseUser).*": (600, "AccountCache has 48,000 entries."),
    r"(setName|resetName|createTransferCode|r\w+DeviceKey|(un)?blockUser|eraseUser).*|.* do=(rotate|block)": (
        128, "RenameJournal has 4,096 steps."),
    r"((un)?follow|setFollowing|(remove|block|unblock)Follower|\w+FriendCode|addFriend|\w+Circle\w*)( as a guest)?": (
        400, "RenameJournal has 4,096 steps, and a repetition takes up to six."),
    r"redis (eval|eval_ro|script\|load)": (2000, "Each of 32 idle interpreters keeps up to 4 MiB of compiled code."),
    r"a day of play": (400, "Each volume of the history has its own statements. A connection keeps 2,048."),
    r"hideUserEverywhere|moderateSource|.*/player do=hide": (250, "A project has at most 10,000 bans."),
}
# Days after which the data must be gone. Until then it has a limit of its own.
EXPIRING = {
    r".* do=block": (2, "The form blocks for a time."),
    r"(submit|upload).* with key.*": (2, "Idempotency keys and the progress of uploads."),
    r"admin (inviteMember|revokeInvitation)|.* do=invite|POST /(sign-up|forgot)": (42, "Links, and the IDs of sent mail."),
}
UNTRIED = {
    r"upgradeClaim|do=(upgrade-claim|free-place|keep-place)": "Changes a claim or a place, at most once for each prize.",
    r"admin (\w+Statement|openPortal)|do=portal|POST /(p/\*/plan/change|stripe/webhook)": "Needs a paid plan.",
    r"admin deleteTenant|POST /deleted-studios": "Succeeds once.",
    r"admin (clear|undoClear)Scores": "The use case of `clearLeaderboard` and `undoClear`.",
    r"redis object\|freq.*": "Always fails.",
    r"POST /(customers.*|service)|do=(drain|recover)": "Only the operator may.",
    r"admin endSession|POST /(sign-out|p/\*/members/\*)|do=end-sessions?": "Ends sessions or tokens, as `admin revokeToken` does.",
    r"POST /(account.*|verify|sign-in/code)|do=(password|verify|switch|enable|renew|disable)": "Rewrites the caller's account or session.",
    r"POST /(reset|join|enter)": "Uses up a link. The operations that make links are tried.",
}
# Forms that pages offer only once or in a special state, with the trial that repeats their use case.
SAME_AS = {
    "do=end": "endSeason", "do=delete": "deleteLeaderboard", "do=advance": "setClock", "do=strike": "strikeScore",
    "do=dismiss": "dismissReports", "do=ban": "hideUser",
    "do=restore": "restoreScore", "do=adopt-replay": "adoptReplay",
    "do=drop-replay": "dropReplay", "do=undo-replay": "undoReplay", "do=confirm-result": "confirmResult", "do=release": "releaseSets",
    r"POST /p/\*/queue|do=(keep|reopen)": "decideReview", r"POST /p/\*/deleted|do=undelete": "undeleteLeaderboard",
    "do=remove": "admin removeMember", r"POST /p/\*/leaderboards/\*/queue|do=(accept|reject)": "decideRun",
    r"POST /p/\*/leaderboards/\*/queue do=reopen": "reopenRuns",
    r"POST /p/\*/leaderboards/\*/clear|do=clear": "clearLeaderboard", "do=undo-clear": "undoClear", "do=purge-copy": "purgeLeaderboard",
    "do=show": "showUser", "do=unblock": "unblockUser", "do=source": "moderateSource", "do=sign-out": "signOutDevice",
    r"POST /p/\*/leaderboards/\*/level": "setLevel", r"POST /p/\*/leaderboards/\*/adjustments": "addAdjustment",
    "do=reset-profile": "setName",
    "do=transfer-code": "createTransferCode", "do=retire": "retireDeviceKeys", "do=revoke": "admin revokeKey",
    "do=(add-login|remove-login|remove-origin|unpublish|share|allow)": "admin changeSettings", "do=withdraw": "admin revokeInvitation",
    "do=(resume|skip)": "admin resumeEndpoint", "do=retry": "admin retryDelivery", "do=retry-failed": "admin replayEvents",
    r"POST /p/\*/delete": "admin deleteProject", "do=purge": "admin purgeProject", "POST /studio|do=rename": "admin renameTenant",
    "POST /deleted-projects": "admin undeleteProject", r"POST /p/\*/plan": "admin setBudgets",
}
# All jobs run before each measurement. These trials give them work.
JOBS = {
    "score erasure|erasure recovery|audit redaction": "eraseUser with track", "score review": "decideReview", "re-ranking": "adoptReplay",
    "distribution sampling|billing|history (backpressure|trimming|repair)": "a day of play", "mail delivery": "admin inviteMember",
    "transaction recovery": "submitAtomically with key", "purging": "admin purgeProject", "record trimming": "admin revokeKey",
    "subscription maintenance": "admin changeSubscription", "held result mail": "confirmResult", "rejected run mail": "decideRun",
}
OPERATOR_JOBS = {
    "name resolution", "reloading the regions file", "reading operator orders", "the demo", "history polling", "comparing settings",
    "checking the databases", "checking the pepper", "recording the log's position", "storing the installation's ID in the log"}
