using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;
using static Laurel.Leaderboard;

namespace Laurel
{
    /// <summary>A private group of players.</summary>
    public sealed class PlayerCircle
    {
        public readonly string Id;
        public readonly string Name;
        /// <summary>Only for the owner.</summary>
        public readonly string InvitationCode;
        /// <summary>Null while they are banned.</summary>
        public readonly PlayerProfile Owner;
        public readonly long MemberCount;
        /// <summary>Empty in the list of circles.</summary>
        public readonly IReadOnlyList<PlayerProfile> Members;
        public readonly DateTimeOffset? CreatedAt;

        internal PlayerCircle(object json)
        {
            Id = json.Text("id");
            Name = json.Text("name");
            InvitationCode = json.Text("invitation_code");
            Owner = json.Get("owner") == null ? null : new PlayerProfile(json.Get("owner"));
            MemberCount = json.RequiredNumber("member_count");
            Members = json.OptionalList("members", each => new PlayerProfile(each));
            CreatedAt = json.Time("created_at");
        }
    }

    // Each user defaults to the signed-in player.
    public sealed partial class LaurelClient
    {
        public async Task<IReadOnlyList<PlayerCircle>> CirclesAsync(string user = null, CancellationToken cancel = default(CancellationToken)) =>
            (await RequestAsync("GET", PlayerPath(user) + "/circles", cancel: cancel)).List("circles", each => new PlayerCircle(each));

        public async Task<PlayerCircle> CircleAsync(string id, CancellationToken cancel = default(CancellationToken)) =>
            new PlayerCircle(await RequestAsync("GET", $"/v1/circles/{Segment(id)}", cancel: cancel));

        /// <summary>If the player already owns a circle of this name, returns that.</summary>
        public async Task<PlayerCircle> CreateCircleAsync(string name, string user = null, CancellationToken cancel = default(CancellationToken))
        {
            var body = new Dictionary<string, object> { ["name"] = name, ["owner"] = Resolve(user) };
            return new PlayerCircle(await RequestAsync("POST", "/v1/circles", body, null, cancel));
        }

        /// <summary>Can fail with invalid_code or limit_reached.</summary>
        public async Task<PlayerCircle> JoinCircleAsync(string code, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            new PlayerCircle(await RequestAsync("POST", PlayerPath(user) + "/circles", Member("invitation_code", code), null, cancel));

        public async Task<PlayerCircle> RenameCircleAsync(string id, string name, CancellationToken cancel = default(CancellationToken)) =>
            new PlayerCircle(await RequestAsync("PUT", $"/v1/circles/{Segment(id)}", Member("name", name), null, cancel));

        /// <summary>The old code stops working. Members stay.</summary>
        public async Task<PlayerCircle> RenewCircleCodeAsync(string id, CancellationToken cancel = default(CancellationToken)) =>
            new PlayerCircle(await RequestAsync("POST", $"/v1/circles/{Segment(id)}/code", cancel: cancel));

        public async Task DeleteCircleAsync(string id, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", $"/v1/circles/{Segment(id)}", cancel: cancel);

        /// <summary>Needs a secret key.</summary>
        public async Task AddCircleMemberAsync(string id, string user, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("PUT", $"/v1/circles/{Segment(id)}/members/{Segment(user)}", cancel: cancel);

        /// <summary>For the circle's owner.</summary>
        public async Task RemoveCircleMemberAsync(string id, string user, CancellationToken cancel = default(CancellationToken)) =>
            await RequestAsync("DELETE", $"/v1/circles/{Segment(id)}/members/{Segment(user)}", cancel: cancel);

        public async Task LeaveCircleAsync(string id, string user = null, CancellationToken cancel = default(CancellationToken)) =>
            await RemoveCircleMemberAsync(id, Resolve(user), cancel);
    }
}
