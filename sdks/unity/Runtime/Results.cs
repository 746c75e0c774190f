using System;
using System.Collections.Generic;

namespace Laurel
{
    /// <summary>A season's state and a page of its places.</summary>
    public sealed class SeasonResult
    {
        public readonly string Window, Season;
        /// <summary>open, held or settled.</summary>
        public readonly string State;
        public readonly DateTimeOffset? ClosedAt, SettledAt;
        /// <summary>closing, reviews, moderator or null.</summary>
        public readonly string SettledBy;
        public readonly long OpenReviews, Players;
        /// <summary>This window's seasons whose claims are held.</summary>
        public readonly IReadOnlyList<string> HeldSeasons;
        /// <summary>The rewards, leagues and hold_claims that apply, as in a definition.</summary>
        public readonly Dictionary<string, object> Rules;
        public readonly IReadOnlyList<Placing> Places;
        /// <summary>Null on the last page.</summary>
        public readonly string NextCursor;

        internal SeasonResult(object json)
        {
            Window = json.Text("window");
            Season = json.Text("season");
            State = json.Text("state");
            ClosedAt = json.Time("closed_at");
            SettledAt = json.Time("settled_at");
            SettledBy = json.Text("settled_by");
            OpenReviews = json.Number("open_reviews") ?? 0;
            Players = json.Number("players") ?? 0;
            HeldSeasons = json.List("held_seasons", season => (string)season);
            Rules = json.Get("rules") as Dictionary<string, object>;
            Places = json.List("places", place => new Placing(place));
            NextCursor = json.Text("next");
        }
    }

    public sealed class Placing : Profiled
    {
        /// <summary>Within the cohort, if there is one.</summary>
        public readonly long Rank;
        public readonly string User, Name;
        public readonly IReadOnlyList<Score> Scores;
        public Score Score => Scores[0];
        public readonly long? Cohort;
        public readonly string League, NextLeague;
        /// <summary>What the place earns now, which can differ from what was claimed.</summary>
        public readonly string Reward;
        public readonly Dictionary<string, object> Prize;
        public readonly Winner Claimed;
        public readonly bool Upgradable;

        internal Placing(object json) : base(json)
        {
            Rank = json.RequiredNumber("rank");
            User = json.Text("user");
            Name = json.Text("name");
            Scores = json.Scores();
            Cohort = json.Number("cohort");
            League = json.Text("league");
            NextLeague = json.Text("next_league");
            Reward = json.Text("reward");
            Prize = json.Get("prize") as Dictionary<string, object>;
            Claimed = json.Get("claimed") == null ? null : new Winner(json.Get("claimed"), User);
            Upgradable = json.Flag("upgradable");
        }
    }

    public sealed class Winner : Profiled
    {
        public readonly string User, Name, Reward;
        public readonly long Rank;
        public readonly Dictionary<string, object> Prize;
        public readonly DateTimeOffset? ClaimedAt;
        /// <summary>The level on which it was won, or null.</summary>
        public readonly string Dimension, Value;
        public readonly bool Standings;

        internal Winner(object json, string user = null) : base(json)
        {
            User = user ?? json.Text("user");
            Name = json.Text("name");
            Reward = json.Text("reward");
            Rank = json.RequiredNumber("rank");
            Prize = json.Get("prize") as Dictionary<string, object>;
            ClaimedAt = json.Time("claimed_at");
            Dimension = json.Text("dimension");
            Value = json.Text("value");
            Standings = json.Flag("standings");
        }
    }

    public sealed class WinnerPage
    {
        public readonly string Season;
        /// <summary>Whether rewards can be claimed.</summary>
        public readonly bool Final;
        public readonly IReadOnlyList<Winner> Winners;
        /// <summary>Null on the last page.</summary>
        public readonly string NextCursor;

        internal WinnerPage(object json)
        {
            Season = json.Text("season");
            Final = json.Flag("final");
            Winners = json.List("winners", winner => new Winner(winner));
            NextCursor = json.Text("next");
        }
    }
}
