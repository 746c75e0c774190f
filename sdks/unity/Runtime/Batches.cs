using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>One score of a batch or an atomic submission.</summary>
    public sealed class ScoreUpdate
    {
        internal readonly object Body;

        public ScoreUpdate(string leaderboard, string user, Score score, Details details = null) : this(leaderboard, user, new[] { score }, details) { }

        public ScoreUpdate(string leaderboard, string user, Score[] scores, Details details = null)
        {
            Body = Leaderboard.Submission(leaderboard, user, scores, details, details?.At);
        }
    }

    /// <summary>Has either a place or an error.</summary>
    public sealed class BatchResult
    {
        public readonly Place Place;
        public readonly LaurelException Error;

        internal BatchResult(object json)
        {
            if (json.Text("code") == null) Place = new Place(json);
            else Error = LaurelException.FromProblem(json);
        }
    }

    public sealed partial class LaurelClient
    {
        /// <summary>Submits up to 1000 scores. Each succeeds or fails by itself.</summary>
        public async Task<IReadOnlyList<BatchResult>> SubmitBatchAsync(
            IEnumerable<ScoreUpdate> updates, string key = null, CancellationToken cancel = default(CancellationToken)) =>
            (await SubmitAllAsync(Request.Update, updates, key, cancel)).List("results", each => new BatchResult(each));

        /// <summary>Submits up to 100 scores. Either all count or none does.</summary>
        public async Task<IReadOnlyList<Place>> SubmitAtomicAsync(
            IEnumerable<ScoreUpdate> updates, string key = null, CancellationToken cancel = default(CancellationToken)) =>
            (await SubmitAllAsync("/v1/scores/atomic", updates, key, cancel)).List("results", each => new Place(each));

        Task<object> SubmitAllAsync(string path, IEnumerable<ScoreUpdate> updates, string key, CancellationToken cancel)
        {
            var body = new Dictionary<string, object> { ["updates"] = updates.Select(each => each.Body) };
            return RequestAsync("POST", path, body, new Dictionary<string, string> { ["Idempotency-Key"] = key ?? Request.RandomKey() }, cancel);
        }
    }
}
