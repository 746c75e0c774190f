using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>A row of a level select screen.</summary>
    public sealed class ListedLevel
    {
        public readonly string Value;
        public readonly string Title;
        public readonly bool Retired;
        public readonly Score? Min;
        public readonly Score? Max;
        public readonly DateTimeOffset? ClearedAt;
        public readonly long Players;
        public readonly Entry Record;
        /// <summary>The user's entry, without their name.</summary>
        public readonly Entry Me;
        /// <summary>The entry of the player that was passed as rival, or null.</summary>
        public readonly Entry Rival;

        internal ListedLevel(object json)
        {
            Value = json.Text("value");
            Title = json.Text("title");
            Retired = json.Flag("retired");
            Min = json.Get("min") == null ? (Score?)null : Score.Of(json.Get("min"));
            Max = json.Get("max") == null ? (Score?)null : Score.Of(json.Get("max"));
            ClearedAt = json.Time("cleared_at");
            Players = json.RequiredNumber("players");
            Record = json.Get("record") == null ? null : new Entry(json.Get("record"));
            Me = json.Get("me") == null ? null : new Entry(json.Get("me"));
            Rival = json.Get("rival") == null ? null : new Entry(json.Get("rival"));
        }
    }

    public sealed class LevelPage
    {
        /// <summary>The run dimension.</summary>
        public readonly string By;
        public readonly IReadOnlyList<ListedLevel> Levels;
        /// <summary>Null on the last page.</summary>
        public readonly string NextCursor;

        internal LevelPage(object json)
        {
            By = json.Text("by");
            Levels = json.List("levels", each => new ListedLevel(each));
            NextCursor = json.Text("next");
        }
    }

    public sealed partial class Leaderboard
    {
        /// <summary>A page of levels with their record holders, for a level select screen.</summary>
        public async Task<LevelPage> LevelsAsync(
            string user = null, string prefix = null, string by = null, int limit = 100, string cursor = null, Ranking ranking = null,
            CancellationToken cancel = default(CancellationToken), string rival = null)
        {
            var season = new Ranking { Window = ranking?.Window, Season = ranking?.Season, Metadata = ranking?.Metadata ?? false, MaxAgeMs = ranking?.MaxAgeMs };
            var query = Pair("user", user) + Pair("rival", rival) + Pair("prefix", prefix) + Pair("by", by) + Pair("limit", limit) + Pair("cursor", cursor);
            return new LevelPage(await CallAsync("GET", "levels", Query(season) + query, cancel));
        }
    }
}
