using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    public sealed class Entry : Profiled
    {
        public readonly long Rank;
        public readonly string User;
        /// <summary>Null if the player has none.</summary>
        public readonly string Name;
        /// <summary>The formatted score, such as 1:23.456. Null unless a column has a format or unit.</summary>
        public readonly string Display;
        /// <summary>Null without an attachment.</summary>
        public readonly long? AttachmentBytes;
        /// <summary>The seed with which the attachment was played. Null while the recording is withheld.</summary>
        public readonly string Seed;
        /// <summary>The build with which it was played, on a leaderboard with runs.</summary>
        public readonly string Build;
        /// <summary>One for each column.</summary>
        public readonly IReadOnlyList<Score> Scores;
        public Score Score => Scores[0];
        public readonly DateTimeOffset? UpdatedAt;
        public readonly Dictionary<string, object> Metadata;
        /// <summary>Only RankAsync gives it.</summary>
        public readonly long? Total;
        /// <summary>Only RankAsync gives it.</summary>
        public readonly double? Percentile;
        /// <summary>The rank among friends, or among the users of RanksAsync with sorted.</summary>
        public readonly long? RelativeRank;
        /// <summary>Only in a ranking of clans, where User is the clan's name.</summary>
        public readonly long? Members;
        /// <summary>Only RankAsync gives it, as a page does.</summary>
        public readonly string Ranking;

        internal Entry(object json) : base(json)
        {
            Rank = json.RequiredNumber("rank");
            User = json.Text("user");
            Scores = json.Scores();
            Name = json.Text("name");
            Display = json.Text("display");
            AttachmentBytes = json.Number("attachment_bytes");
            Seed = json.Text("seed");
            Build = json.Text("build");
            UpdatedAt = json.Time("updated_at");
            Metadata = json.Get("metadata") as Dictionary<string, object>;
            Total = json.Number("total");
            Percentile = json.Get("percentile") as double? ?? json.Number("percentile");
            RelativeRank = json.Number("relative_rank");
            Members = json.Number("members");
            Ranking = json.Text("ranking");
        }
    }

    /// <summary>The user's entry in one ranking after a submission.</summary>
    public abstract class Standing
    {
        /// <summary>False if the entry was as good or better, or if the score is pending.</summary>
        public readonly bool Accepted;
        public readonly long? Rank, PreviousRank;
        public readonly IReadOnlyList<Score> Scores;

        internal Standing(object json)
        {
            Accepted = json.Flag("accepted");
            Rank = json.Number("rank");
            PreviousRank = json.Number("previous_rank");
            Scores = json.Scores();
        }
    }

    public sealed class Place : Standing
    {
        public Score Score => Scores[0];
        /// <summary>Whether an earlier try had entered the score.</summary>
        public readonly bool Replayed;
        /// <summary>The score waits for a verdict. Score is then the submitted one, and all ranks are those that it would get.</summary>
        public readonly bool Pending;
        /// <summary>The ID of the pending run.</summary>
        public readonly string Run;
        /// <summary>The error code if metadata.name wasn't stored as the player's name.</summary>
        public readonly string NameError;
        public readonly IReadOnlyList<Score> PreviousScores;
        public readonly IReadOnlyList<WindowPlace> Windows;
        /// <summary>One for each level that the score names.</summary>
        public readonly IReadOnlyList<LevelPlace> Levels;

        internal Place(object json) : base(json)
        {
            Replayed = json.Flag("replayed");
            Pending = json.Flag("pending");
            Run = json.Text("run");
            NameError = json.Text("name_error");
            PreviousScores = json.Scores("previous_score");
            Windows = json.List("windows", window => new WindowPlace(window));
            Levels = json.OptionalList("levels", level => new LevelPlace(level));
        }
    }

    public sealed class LevelPlace : Standing
    {
        public readonly string Dimension, Value;
        public readonly IReadOnlyList<Score> PreviousScores;
        public readonly IReadOnlyList<WindowPlace> Windows;

        internal LevelPlace(object json) : base(json)
        {
            Dimension = json.Text("dimension");
            Value = json.Text("value");
            PreviousScores = json.Scores("previous_score");
            Windows = json.List("windows", window => new WindowPlace(window));
        }
    }

    public sealed class WindowPlace : Standing
    {
        public readonly string Window, Season;
        /// <summary>The season had ended, and there are no scores and ranks.</summary>
        public readonly bool Late;

        internal WindowPlace(object json) : base(json)
        {
            Window = json.Text("window");
            Season = json.Text("season");
            Late = json.Flag("late");
        }
    }

    public sealed class Page
    {
        /// <summary>What the request's Ranking.Name stands for, such as cohort:3 for main. Null without a name, and among friends.</summary>
        public readonly string Ranking;
        public readonly IReadOnlyList<Entry> Entries;
        public readonly Entry Me;
        public readonly long Total;
        public readonly string Season;
        public readonly DateTimeOffset? NextReset;
        readonly string next, prev;
        readonly Func<string, CancellationToken, Task<Page>> turn;

        internal Page(object json, Func<string, CancellationToken, Task<Page>> turn)
        {
            Entries = json.List("entries", entry => new Entry(entry));
            Ranking = json.Text("ranking");
            Me = json.Get("me") == null ? null : new Entry(json.Get("me"));
            Total = json.Number("total") ?? 0;
            Season = json.Text("season");
            NextReset = json.Time("next_reset");
            next = json.Text("next");
            prev = json.Text("prev");
            this.turn = turn;
        }

        /// <summary>Null after the last page.</summary>
        public Task<Page> NextAsync(CancellationToken cancel = default(CancellationToken)) => turn(next, cancel);
        public Task<Page> PrevAsync(CancellationToken cancel = default(CancellationToken)) => turn(prev, cancel);
    }

    public sealed class Ranks
    {
        public readonly IReadOnlyList<Entry> Entries;
        public readonly IReadOnlyList<string> NotFound;
        public readonly long Total;

        internal Ranks(object json)
        {
            Entries = json.List("entries", entry => new Entry(entry));
            NotFound = json.List("not_found", user => (string)user);
            Total = json.Number("total") ?? 0;
        }
    }
}
