using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>A leaderboard's definition.</summary>
    public sealed class LeaderboardInfo
    {
        public readonly string Id;
        public readonly string Title;
        public readonly long EntryCount;
        /// <summary>The whole definition, as the HTTP API returns it.</summary>
        public readonly Dictionary<string, object> Definition;

        internal LeaderboardInfo(object json)
        {
            Id = json.Text("id");
            Title = json.Text("title");
            EntryCount = json.RequiredNumber("entry_count");
            Definition = (Dictionary<string, object>)json;
        }
    }

    /// <summary>A past, current or upcoming season.</summary>
    public sealed class SeasonInfo
    {
        public readonly string Window;
        public readonly string Season;
        public readonly DateTimeOffset? Begin;
        public readonly DateTimeOffset? End;
        /// <summary>0 for an upcoming season.</summary>
        public readonly long Entries;
        /// <summary>Whether the season is closed to new scores.</summary>
        public readonly bool Final;

        internal SeasonInfo(object json)
        {
            Window = json.Text("window");
            Season = json.Text("season");
            Begin = json.Time("begin");
            End = json.Time("end");
            Entries = json.Number("entries") ?? 0;
            Final = json.Flag("final");
        }
    }

    /// <summary>A page of seasons, newest first.</summary>
    public sealed class SeasonPage
    {
        public readonly IReadOnlyList<SeasonInfo> Seasons;
        /// <summary>Null on the last page.</summary>
        public readonly string NextCursor;

        internal SeasonPage(object json)
        {
            Seasons = json.List("seasons", each => new SeasonInfo(each));
            NextCursor = json.Text("next");
        }
    }

    /// <summary>A tournament's current season.</summary>
    public sealed class TournamentInfo
    {
        public readonly string Window;
        public readonly string Season;
        public readonly DateTimeOffset? Begin;
        public readonly DateTimeOffset? JoinUntil;
        public readonly DateTimeOffset? PlayUntil;
        public readonly long Players;
        public readonly long Cohorts;
        /// <summary>Null unless a user was given or is signed in.</summary>
        public readonly TournamentSeat Me;

        internal TournamentInfo(object json)
        {
            Window = json.Text("window");
            Season = json.Text("season");
            Begin = json.Time("begin");
            JoinUntil = json.Time("join_until");
            PlayUntil = json.Time("play_until");
            Players = json.RequiredNumber("players");
            Cohorts = json.RequiredNumber("cohorts");
            Me = json.Get("me") == null ? null : new TournamentSeat(json.Get("me"));
        }
    }

    /// <summary>A player's standing in a tournament.</summary>
    public sealed class TournamentSeat
    {
        /// <summary>Null if the player hasn't joined.</summary>
        public readonly DateTimeOffset? JoinedAt;
        public readonly string League;
        /// <summary>Its ranking is named cohort:N.</summary>
        public readonly long? Cohort;
        public readonly long AttemptsUsed;
        /// <summary>Null if attempts are unlimited.</summary>
        public readonly long? AttemptsLeft;

        internal TournamentSeat(object json)
        {
            JoinedAt = json.Time("joined_at");
            League = json.Text("league");
            Cohort = json.Number("cohort");
            AttemptsUsed = json.RequiredNumber("attempts_used");
            AttemptsLeft = json.Number("attempts_left");
        }
    }

    public sealed partial class Leaderboard
    {
        public async Task<LeaderboardInfo> DescribeAsync(CancellationToken cancel = default(CancellationToken)) =>
            new LeaderboardInfo(await session.RequestAsync(new Request("GET", "/v1/leaderboards/" + Segment(Id)), 0, cancel));

        public async Task<SeasonPage> SeasonsAsync(
            string window = null, int? limit = null, string cursor = null, CancellationToken cancel = default(CancellationToken)) =>
            new SeasonPage(await CallAsync("GET", "seasons", Pair("window", window) + Pair("limit", limit) + Pair("cursor", cursor), cancel));

        /// <summary>Upcoming seasons, soonest first.</summary>
        public async Task<IReadOnlyList<SeasonInfo>> ResetsAsync(
            string window = null, int? limit = null, CancellationToken cancel = default(CancellationToken)) =>
            (await CallAsync("GET", "resets", Pair("window", window) + Pair("limit", limit), cancel)).List("seasons", each => new SeasonInfo(each));

        public async Task<TournamentInfo> TournamentAsync(string user = null, CancellationToken cancel = default(CancellationToken)) =>
            new TournamentInfo(await CallAsync("GET", "tournament", Pair("user", user), cancel));

        /// <summary>Joins the tournament's current season. match is the user's value for the matchmaking dimension.</summary>
        public async Task<TournamentInfo> JoinAsync(string user, string match = null, CancellationToken cancel = default(CancellationToken)) =>
            new TournamentInfo(await CallAsync("PUT", "tournament/players/" + Segment(user), Pair("match", match), cancel));
    }
}
