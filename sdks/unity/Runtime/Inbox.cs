using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;
using static Laurel.Leaderboard;

namespace Laurel
{
    public sealed class InboxPage
    {
        public readonly IReadOnlyList<Overtaking> Overtaken;
        public readonly IReadOnlyList<ClaimableReward> Rewards;
        /// <summary>The player's runs with a verdict that they haven't read.</summary>
        public readonly IReadOnlyList<RecordedRun> Runs;
        public readonly string Receipt;
        /// <summary>Null on the last page. An empty page can have one too.</summary>
        public readonly string NextCursor;

        internal InboxPage(object json)
        {
            Overtaken = json.List("overtaken", each => new Overtaking(each));
            Rewards = json.List("rewards", each => new ClaimableReward(each));
            Runs = json.OptionalList("runs", each => new RecordedRun(each));
            Receipt = json.Text("receipt");
            NextCursor = json.Text("next");
        }
    }

    /// <summary>One of the rankings in which a rival has passed the player.</summary>
    public sealed class LostRank
    {
        public readonly string Ranking, Window, Season;
        public readonly bool Record;
        public readonly long RivalRank, Rank;

        internal LostRank(object json)
        {
            Ranking = json.Text("ranking");
            Window = json.Text("window");
            Season = json.Text("season");
            Record = json.Flag("record");
            RivalRank = json.RequiredNumber("rival_rank");
            Rank = json.RequiredNumber("rank");
        }
    }

    /// <summary>One for each rival and score. Its fields describe the chief of its Rankings: a lost record, if there is one.</summary>
    public sealed class Overtaking
    {
        public readonly string Leaderboard;
        public readonly string Window;
        public readonly string Season;
        public readonly string Dimension;
        /// <summary>The level.</summary>
        public readonly string Value;
        public readonly Ranking Ranking;
        /// <summary>Whether the player was first, and the rival is now.</summary>
        public readonly bool Record;
        public readonly Entry Rival;
        public readonly Entry Me;
        /// <summary>Such as track:alps or standings. Servers before 0.4.0 send neither this nor Rankings.</summary>
        public readonly string RankingName;
        public readonly IReadOnlyList<LostRank> Rankings;

        internal Overtaking(object json)
        {
            Leaderboard = json.Text("leaderboard");
            Window = json.Text("window");
            Season = json.Text("season");
            Dimension = json.Text("dimension");
            Value = json.Text("value");
            Ranking = Ranking.Of(json);
            Record = json.Flag("record");
            Rival = new Entry(json.Get("rival"));
            Me = new Entry(json.Get("me"));
            RankingName = json.Text("ranking");
            Rankings = json.OptionalList("rankings", each => new LostRank(each));
        }
    }

    public sealed class ClaimableReward
    {
        public readonly string Leaderboard;
        public readonly string Window;
        public readonly string Season;
        public readonly string Dimension;
        /// <summary>The level.</summary>
        public readonly string Value;
        public readonly Ranking Ranking;
        public readonly bool Standings;
        public readonly string Reward;
        public readonly long Rank;
        public readonly Dictionary<string, object> Prize;
        /// <summary>Only for a ranking of clans.</summary>
        public readonly string RankingName;

        internal ClaimableReward(object json)
        {
            Leaderboard = json.Text("leaderboard");
            Window = json.Text("window");
            Season = json.Text("season");
            Dimension = json.Text("dimension");
            Value = json.Text("value");
            Ranking = Ranking.Of(json);
            Standings = json.Flag("standings");
            Reward = json.Text("reward");
            Rank = json.RequiredNumber("rank");
            Prize = json.Get("prize") as Dictionary<string, object>;
            RankingName = json.Text("ranking");
        }
    }

    // Each user defaults to the signed-in player.
    public sealed partial class LaurelClient
    {
        /// <summary>A page of who has overtaken the player, and what they can claim. Reading marks nothing.</summary>
        public async Task<InboxPage> InboxAsync(
            string user = null, string leaderboard = null, string cursor = null, CancellationToken cancel = default(CancellationToken))
        {
            var query = Pair("leaderboard", leaderboard) + Pair("cursor", cursor);
            return new InboxPage(await RequestAsync("GET", PlayerPath(user) + "/inbox?" + query.TrimStart('&'), cancel: cancel));
        }

        /// <summary>Call it with the receipt of each page that you have shown, even an empty one.</summary>
        public async Task MarkInboxReadAsync(string receipt, string user = null, CancellationToken cancel = default(CancellationToken))
        {
            if (receipt != null) await RequestAsync("POST", PlayerPath(user) + "/inbox/read", Member("receipt", receipt), null, cancel);
        }

        /// <summary>The rival's attachment, if there is one.</summary>
        public async Task<byte[]> GhostAsync(Overtaking item, CancellationToken cancel = default(CancellationToken)) =>
            item.Rival.AttachmentBytes == null ? null : await Leaderboard(item.Leaderboard).AttachmentAsync(item.Rival.User, item.Ranking, cancel);

        /// <summary>Claims a reward from the inbox. Store your own key first, to retry after a crash.</summary>
        public async Task<Winner> ClaimRewardAsync(
            ClaimableReward item, string user = null, string key = null, CancellationToken cancel = default(CancellationToken)) =>
            await Leaderboard(item.Leaderboard).ClaimAsync(Resolve(user), item.Ranking, key, cancel);
    }
}
