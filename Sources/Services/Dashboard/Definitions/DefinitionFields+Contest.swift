import Leaderboards

/// Groups, the tournament and rewards.
extension DefinitionFields {
    typealias Minimum = FieldFormat<Column.Value?>

    func contest(_ contest: inout Contest, _ windows: References, _ dimensions: References, _ minimum: Minimum) {
        if !dimensions.isEmpty || !contest.groups.isEmpty || form.submitted("groups") != nil {
            groups(&contest.groups, dimensions)
        }
        tournament(&contest.tournament, windows, dimensions, minimum)
        rewards(&contest, windows, minimum)
    }

    private func groups(_ groups: inout [GroupRule], _ dimensions: References) {
        let list = FormBinder.List(
            field: "groups", title: "Group ranking", countMax: LeaderboardDefinition.dimensionCountMax,
            blanks: [("Add a group ranking", GroupRule(dimension: dimensions.first?.1 ?? ""))])
        form.section("Clans and groups", "Ranks the values of a player dimension by their members’ scores.") {
            form.list(list, &groups) { group, _ in
                form.select("dimension", "Dimension", &group.dimension, dimensions)
                form.toggle("average", "Group score", &group.isAverage, off: "sum", on: "average")
                limit("top", "Best members that count", &group.top, hint: "Empty: all of them.")
                form.toggle(
                    "next_season", "Switching groups counts", &group.switchesNextSeason, off: "at once",
                    on: "from the next season")
            }
        }
    }

    private func tournament(
        _ tournament: inout Tournament?, _ windows: References, _ dimensions: References, _ minimum: Minimum
    ) {
        let keepsCohorts = exists && tournament?.cohortSize != nil
        let list = FormBinder.List(
            field: "tournament", title: "Tournament", isFixed: keepsCohorts,
            blanks: [("Add a tournament", Tournament(window: windows.first?.1 ?? ""))])
        form.section("Tournament", "Makes each season of a window a tournament. Empty limits don’t apply.") {
            form.optional(list, &tournament) { rules in
                form.locked(if: keepsCohorts) { window(&rules.window, among: windows) }
                form.toggle(
                    "join_required", "Players join", &rules.needsJoining, off: "with their first score",
                    on: "before they play")
                limit("capacity", "Players per season", &rules.capacity)
                limit("attempts", "Attempts per player", &rules.attempts)
                if keepsCohorts || !exists { cohorts(&rules, dimensions, minimum) }
                form.more("Time limits") { timeLimits(&rules) }
            }
        }
    }

    private func timeLimits(_ rules: inout Tournament) {
        let span = FieldFormat.span.optional
        form.input("join_seconds", "Joining ends after", &rules.joinSeconds, span, hint: "Such as 12h.")
        form.input("duration_seconds", "Play ends after", &rules.durationSeconds, span, hint: "Such as 2d 6h.")
        form.input("play_seconds", "Time per player", &rules.playSeconds, span, hint: "From joining, such as 30m.")
        form.select("close_after_duration", "A season closes", &rules.closesAfterDuration, BoardRules.closings)
    }

    private func cohorts(_ rules: inout Tournament, _ dimensions: References, _ minimum: Minimum) {
        limit("cohort_size", "Players per cohort", &rules.cohortSize, hint: "Each cohort has its own winners.")
        if exists, rules.cohortSize == nil { form.fail("cohort_size", "Cohorts can be resized, but not removed.") }
        form.select(
            "match", "Match cohorts by", &rules.match, [("", nil, "order of joining")] + dimensions.map { ($0, $1, $2) }
        )
        let list = FormBinder.List(field: "leagues", title: "Leagues", blanks: [("Add leagues", Template.leagues)])
        form.optional(list, &rules.leagues) { leagues in
            form.input("names", "Names", &leagues.names, .names, hint: "Lowest first, with commas.")
            form.input("promote", "Promoted per cohort", &leagues.promoted, .count)
            form.input("demote", "Demoted per cohort", &leagues.demoted, .count)
            form.input("min_score", "Score needed for promotion", &leagues.minimumScore, minimum)
            limit("idle_seasons", "Missed seasons until demotion", &leagues.idleSeasons)
        }
    }

    private func rewards(_ contest: inout Contest, _ windows: References, _ minimum: Minimum) {
        let hasLeagues = contest.tournament?.leagues != nil
        let blank = Reward(name: "", window: contest.tournament?.window ?? windows.first?.1 ?? "")
        let list = FormBinder.List(
            field: "rewards", title: "Reward", countMax: Reward.countMax, blanks: [("Add a reward", blank)])
        form.section("Rewards", "A player gets the first reward that they qualify for, so list the best one first.") {
            form.list(list, &contest.rewards) { reward, _ in
                form.input("name", "Name", &reward.name, .plain)
                limit("rank", "Down to rank", &reward.rank)
                form.input("percent", "Or the top percent", &reward.millionths, FieldFormat.percent.optional)
                form.input(
                    "prize", "Prize", &reward.prize, FieldFormat.jsonObject.optional,
                    hint: "JSON that your game receives.")
                window(&reward.window, among: windows)
                form.input("min_score", "Score needed", &reward.minimumScore, minimum)
                if hasLeagues || reward.league != nil || form.submitted("league")?.isEmpty == false {
                    form.input("league", "Only in the league", &reward.league, FieldFormat.plain.optional)
                }
            }
            form.wide {
                form.select("hold_claims", "Rewards can be claimed", &contest.claimHold, BoardRules.claimHolds)
            }
        }
    }

    private func window(_ name: inout String, among windows: References) {
        let advice = windows.isEmpty ? "Add seasons or an event first." : nil
        if let advice { form.fail("window", advice) }
        form.select("window", "Window", &name, windows, hint: advice)
    }
}
