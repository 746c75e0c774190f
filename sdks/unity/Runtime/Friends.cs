using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;
using static Laurel.Leaderboard;

namespace Laurel
{
    public sealed class PlayerPage
    {
        public readonly IReadOnlyList<PlayerProfile> Players;
        /// <summary>Null on the last page.</summary>
        public readonly string NextCursor;

        internal PlayerPage(object json)
        {
            Players = json.List("players", each => new PlayerProfile(each));
            NextCursor = json.Text("next");
        }
    }

    public sealed class FriendCode
    {
        public readonly string Code;
        public readonly long UsesLeft;

        internal FriendCode(object json)
        {
            Code = json.Text("friend_code");
            UsesLeft = json.RequiredNumber("uses_left");
        }
    }

    // Each user defaults to the signed-in player.
    public sealed partial class LaurelClient
    {
        /// <summary>Can fail with follow_refused or, beyond 500, limit_reached.</summary>
        public async Task FollowAsync(string other, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("PUT", PlayerPath(user) + "/following/" + Segment(other), cancel: cancel);

        public async Task UnfollowAsync(string other, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", PlayerPath(user) + "/following/" + Segment(other), cancel: cancel);

        /// <summary>They may follow again.</summary>
        public async Task RemoveFollowerAsync(string other, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", PlayerPath(user) + "/followers/" + Segment(other), cancel: cancel);

        /// <summary>Ends and prevents following in both directions.</summary>
        public async Task BlockFollowerAsync(string other, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("PUT", PlayerPath(user) + "/blocked/" + Segment(other), cancel: cancel);

        public async Task UnblockFollowerAsync(string other, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", PlayerPath(user) + "/blocked/" + Segment(other), cancel: cancel);

        public Task<PlayerPage> FollowingAsync(
            string user = null, int limit = 500, string cursor = null, CancellationToken cancel = default(CancellationToken)) =>
            PlayersAsync("following", user, limit, cursor, cancel);

        public Task<PlayerPage> FollowersAsync(
            string user = null, int limit = 500, string cursor = null, CancellationToken cancel = default(CancellationToken)) =>
            PlayersAsync("followers", user, limit, cursor, cancel);

        public Task<PlayerPage> BlockedFollowersAsync(
            string user = null, int limit = 500, string cursor = null, CancellationToken cancel = default(CancellationToken)) =>
            PlayersAsync("blocked", user, limit, cursor, cancel);

        /// <summary>Replaces the whole list, and returns the users that it skipped. Needs a secret key.</summary>
        public async Task<IReadOnlyList<string>> SetFollowingAsync(
            IEnumerable<string> users, string user, CancellationToken cancel = default(CancellationToken)) =>
            (await RequestAsync("PUT", PlayerPath(user) + "/following", Member("users", users), null, cancel)).List("skipped", each => (string)each);

        /// <summary>The player's current code, or a new one.</summary>
        public async Task<FriendCode> FriendCodeAsync(string user = null, CancellationToken cancel = default(CancellationToken)) =>
            new FriendCode(await RequestAsync("POST", PlayerPath(user) + "/friend-code", cancel: cancel));

        public async Task RevokeFriendCodeAsync(string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", PlayerPath(user) + "/friend-code", cancel: cancel);

        /// <summary>Makes the player and the code's owner follow each other. Can fail with invalid_code.</summary>
        public async Task<PlayerProfile> AddFriendAsync(string code, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            new PlayerProfile(await RequestAsync("POST", PlayerPath(user) + "/friends", Member("friend_code", code), null, cancel));

        async Task<PlayerPage> PlayersAsync(string list, string user, int limit, string cursor, CancellationToken cancel) =>
            new PlayerPage(await RequestAsync("GET", $"{PlayerPath(user)}/{list}?limit={limit}" + Pair("cursor", cursor), cancel: cancel));

        static Dictionary<string, object> Member(string name, object value) => new Dictionary<string, object> { [name] = value };
    }
}
