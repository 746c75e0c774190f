using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>A score stays in the queue until its handler has returned, so a handler may see it again after a crash.</summary>
    public sealed class QueueOptions
    {
        internal readonly IStore Store;
        internal readonly Action<Queued, LaurelException> OnRefused;
        internal readonly Action<Queued> OnUncertain;
        public Action<Queued, Place> OnSent;
        /// <summary>Why scores have to wait.</summary>
        public Action<Exception> OnWaiting;
        /// <summary>If false, only FlushAsync sends.</summary>
        public bool Automatic = true;

        /// <param name="store">Where scores wait.</param>
        /// <param name="onRefused">The score wasn't entered, and won't be.</param>
        /// <param name="onUncertain">The score was sent, and the server can no longer tell whether it arrived.</param>
        public QueueOptions(IStore store, Action<Queued, LaurelException> onRefused, Action<Queued> onUncertain)
        {
            if (store == null || onRefused == null || onUncertain == null) throw new ArgumentException("A queue needs a store and both handlers.");
            Store = store;
            OnRefused = onRefused;
            OnUncertain = onUncertain;
        }
    }

    public sealed class Queued
    {
        public readonly string Key;
        /// <summary>The body of the request; null if the record is damaged.</summary>
        public readonly Dictionary<string, object> Submission;
        internal readonly string Name, Body;
        internal readonly long SentAt;
        internal string Leaderboard => Submission.Text("leaderboard");
        internal bool IsUnassigned => Submission != null && Submission.ContainsKey("user") && Submission["user"] == null;

        internal Queued(string name, string record)
        {
            var lines = record.Split('\n');
            Name = name;
            Key = name.Substring(11);
            long.TryParse(lines[0], out SentAt);
            Body = lines.Length > 1 && lines[1] != "" ? lines[1] : "?";
            Submission = Fields.Parse(Body);
        }
    }

    /// <summary>The offline queue. Each score is a record of its own.</summary>
    public sealed class ScoreQueue
    {
        const int CountMax = 1000;
        const int AttachmentBytesMax = 1 << 20;
        readonly Session session;
        readonly QueueOptions options;
        readonly IStore store;
        readonly object gate = new object();
        Task flushing = Task.CompletedTask;
        Task running;
        // The latest time that the server can have given to any score sent so far, and to a settled one. Latency makes a score look
        // newer, so the next one must not claim to be older than that.
        long latestSent, latestSettled;
        // Scores that wait for a fair share, each with the time of its next attempt. Later ones pass them.
        readonly Dictionary<string, long> held = new Dictionary<string, long>();
        LaurelException share;

        internal ScoreQueue(Session session, QueueOptions options)
        {
            this.session = session;
            this.options = options;
            store = options.Store;
            Wake();
        }

        public int Count => Names().Count;

        /// <summary>
        /// Stores a score and returns its key. It is sent in the background. A null user is the signed-in player, or the guest who signs in later.
        /// </summary>
        public string Submit(string leaderboard, string user, Score score, Details details = null) => Submit(leaderboard, user, new[] { score }, details);

        /// <summary>The same with a score for each column.</summary>
        public string Submit(string leaderboard, string user, Score[] scores, Details details = null)
        {
            if (user == null && session.Account == null) throw LaurelException.NotSignedIn();
            if (details?.Attachment?.Length > AttachmentBytesMax) throw new LaurelException("too_long", "An attachment may have at most 1 MiB.");
            var submission = Leaderboard.Submission(leaderboard, user ?? session.Account.User, scores, details, details?.At ?? DateTimeOffset.UtcNow);
            if (details?.At == null) submission["age_ms"] = 0;
            string body = Json.Write(submission), key = Request.RandomKey();
            lock (gate)
            {
                var names = Names();
                if (names.Count >= CountMax) MakeRoom(names);
                var last = names.Count == 0 ? 0 : long.Parse(names.Last().Substring(0, 10));
                store.Write($"{last + 1:D10}-{key}", "0\n" + body);
            }
            Wake();
            return key;
        }

        /// <summary>Sends now. Ends when the queue is empty, or throws the reason why it isn't.</summary>
        public Task FlushAsync(CancellationToken cancel = default(CancellationToken))
        {
            lock (gate) return flushing = DrainAsync(flushing, cancel);
        }

        internal void Discard(string user)
        {
            var current = session.Account?.User;
            lock (gate) foreach (var name in Names()) if ((Read(name)?.Submission.Text("user") ?? current) == user) store.Remove(name);
        }

        void Wake()
        {
            lock (gate) if (options.Automatic && (running == null || running.IsCompleted)) running = RunAsync();
        }

        async Task RunAsync()
        {
            await Task.Yield();
            for (var failures = 0; !session.Closing.IsCancellationRequested;)
            {
                try
                {
                    await FlushAsync();
                    lock (gate)
                    {
                        if (Count > 0) continue;
                        running = null;
                        return;
                    }
                }
                catch (Exception error)
                {
                    if (!session.Closing.IsCancellationRequested) options.OnWaiting?.Invoke(error);
                    do await session.DelayAsync(error == share ? TimeSpan.FromSeconds(1) : session.LongBackoff(failures++, error), CancellationToken.None);
                    while (error == share && !session.Closing.IsCancellationRequested && Count > 0 && Due().Count == 0);
                }
            }
        }

        async Task DrainAsync(Task before, CancellationToken cancel)
        {
            // Its error is for its own caller.
            await Task.WhenAny(before);
            var reached = new HashSet<string>();
            while (Due().Count > 0)
            {
                foreach (var name in Due())
                {
                    var item = Read(name);
                    if (item?.Leaderboard != null && item.SentAt == 0 && reached.Add(item.Leaderboard)) await DescribeAsync(item.Leaderboard, cancel);
                    if (item != null && item.IsUnassigned && session.Account != null) await AssignUserAsync(name, cancel);
                    await SettleAsync(name, cancel);
                    latestSettled = latestSent;
                }
            }
            if (Names().Any(held.ContainsKey)) throw share;
            lock (gate) held.Clear();
        }

        async Task AssignUserAsync(string name, CancellationToken cancel)
        {
            var user = session.Account.User ?? (await session.Account.ResumeAsync(cancel)).User;
            lock (gate)
            {
                var item = Read(name);
                if (item == null || !item.IsUnassigned) return;
                item.Submission["user"] = user;
                store.Write(name, "0\n" + Json.Write(item.Submission));
            }
        }

        /// <summary>A record marked with age_ms is sent with its age instead of its time, so the device's clock doesn't matter.</summary>
        async Task<Place> SendAsync(Queued item, CancellationToken cancel)
        {
            DateTimeOffset at;
            if (item.Submission.Get("age_ms") == null || !DateTimeOffset.TryParse(item.Submission.Text("at"), CultureInfo.InvariantCulture, DateTimeStyles.None, out at))
                return await session.SubmitAsync(item.Body, item.Key, item.SentAt, cancel);
            var age = Math.Max(0, Request.Now - Math.Max(at.ToUnixTimeMilliseconds(), held.ContainsKey(item.Name) ? 0 : latestSettled));
            var body = new Dictionary<string, object>(item.Submission) { ["age_ms"] = age };
            body.Remove("at");
            try { return await session.SubmitAsync(Json.Write(body), item.Key, item.SentAt, cancel); }
            finally { latestSent = Math.Max(latestSent, Request.Now - age + 1); }
        }

        async Task SettleAsync(string name, CancellationToken cancel)
        {
            Queued item;
            lock (gate)
            {
                if ((item = Read(name)) == null) return;
                if (item.SentAt == 0) store.Write(name, $"{Request.Now}\n{item.Body}");
            }
            Place place = null;
            LaurelException refusal = null;
            try { place = await SendAsync(item, cancel); }
            catch (LaurelException error)
            {
                if (!error.IsFinal && !error.IsShare) throw;
                refusal = error;
            }
            if (refusal != null && refusal.IsShare)
            {
                share = refusal;
                lock (gate) held[name] = Request.Now + (long)refusal.RetryAfter.Value.TotalMilliseconds;
                // It hasn't counted, so its key can't be forgotten.
                lock (gate) if (Read(name) != null) store.Write(name, "0\n" + item.Body);
                return;
            }
            if (refusal == null) options.OnSent?.Invoke(item, place);
            else if (refusal.Code == "idempotency_key_forgotten") options.OnUncertain(item);
            else if (refusal.Code == "time_in_future" && item.Submission.Remove("at"))
            {
                lock (gate) store.Write(name, "0\n" + Json.Write(item.Submission));
                await SettleAsync(name, cancel);
            }
            else if (refusal.Errors.Any(each => each.Field.EndsWith("age_ms", StringComparison.Ordinal)) && item.Submission.Remove("age_ms"))
            {
                // Older servers only know "at".
                lock (gate) store.Write(name, $"{item.SentAt}\n{Json.Write(item.Submission)}");
                await SettleAsync(name, cancel);
            }
            else if (refusal.Code == "limit_reached" && item.Submission.Remove("attachment"))
            {
                lock (gate) store.Write(name, $"{item.SentAt}\n{Json.Write(item.Submission)}");
                await SettleAsync(name, cancel);
            }
            else options.OnRefused(item, refusal);
            lock (gate) store.Remove(name);
        }

        /// <summary>Without a network this fails first, and the score stays unsent.</summary>
        async Task DescribeAsync(string id, CancellationToken cancel)
        {
            var isBest = false;
            try
            {
                var answer = await session.RequestAsync(new Request("GET", "/v1/leaderboards/" + Leaderboard.Segment(id)), 0, cancel);
                isBest = (answer.Get("columns") as List<object>)?.All(column => column.Text("operator") == "best") ?? false;
            }
            catch (LaurelException error)
            {
                if (!error.IsFinal && error.Code != "missing_scope") throw;
            }
            lock (gate)
            {
                var best = Best();
                if (isBest ? best.Add(id) : best.Remove(id)) store.Write("best", string.Join("\n", best));
            }
        }

        void MakeRoom(List<string> names)
        {
            var error = new LaurelException("queue_full", $"{CountMax} scores are waiting.");
            var best = Best();
            var spare = names.Select(Read).FirstOrDefault(item => item?.SentAt == 0 && best.Contains(item.Leaderboard));
            if (spare == null) throw error;
            options.OnRefused(spare, error);
            store.Remove(spare.Name);
        }

        HashSet<string> Best() => new HashSet<string>(store.Read("best")?.Split('\n') ?? new string[0]);

        List<string> Due()
        {
            lock (gate) return Names().FindAll(name => !held.ContainsKey(name) || held[name] <= Request.Now);
        }

        List<string> Names()
        {
            lock (gate)
                return store.Names().Where(name => name.IndexOf('-') == 10 && name.Take(10).All(char.IsDigit))
                    .OrderBy(name => name, StringComparer.Ordinal).ToList();
        }

        Queued Read(string name)
        {
            lock (gate) return store.Read(name) is string record ? new Queued(name, record) : null;
        }
    }
}
