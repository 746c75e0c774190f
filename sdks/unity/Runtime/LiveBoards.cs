using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Linq;
using System.Runtime.ExceptionServices;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>A client's live boards. They share one stream, and each polls while that doesn't carry it.</summary>
    sealed class LiveBoards
    {
        const int SubscriptionCountMax = 20, QueryLengthMax = 7000;
        static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

        readonly Session session;
        readonly LaurelOptions options;
        readonly Stopwatch clock = Stopwatch.StartNew();
        // Guards the fields below and those of the subscriptions. Handlers run outside it.
        readonly object gate = new object();
        readonly List<Subscription> subscriptions = new List<Subscription>();
        CancellationTokenSource connection;
        // The backoff outlasts a change of subscriptions.
        bool isDown;
        int failures;
        TimeSpan retryAt;

        public LiveBoards(Session session, LaurelOptions options)
        {
            this.session = session;
            this.options = options;
        }

        /// <summary>Calls the handlers in the caller's context. Returns when it is cancelled.</summary>
        public async Task FollowAsync(string text, Func<string> top, Action<object> onPage, Action<LaurelException> onWaiting, CancellationToken cancel)
        {
            var subscription = new Subscription { Text = text };
            var scope = CancellationTokenSource.CreateLinkedTokenSource(cancel, session.Closing.Token);
            lock (gate) subscriptions.Add(subscription);
            try
            {
                Reconnect();
                Poll(subscription, top, onWaiting, scope.Token);
                while (true)
                {
                    await subscription.Changed.Task;
                    if (scope.IsCancellationRequested) return;
                    object page;
                    lock (gate) page = subscription.Take();
                    onPage(page);
                }
            }
            catch (OperationCanceledException) { }
            finally
            {
                scope.Cancel();
                scope.Dispose();
                lock (gate) subscriptions.Remove(subscription);
                Reconnect();
            }
        }

        async void Poll(Subscription subscription, Func<string> top, Action<LaurelException> onWaiting, CancellationToken cancel)
        {
            try
            {
                // A proxy that buffers never fails, so the stream gets two seconds.
                for (var count = 0; count < 40 && options.Transport.CanStream; count++)
                {
                    lock (gate) if (subscription.Shown != null || isDown) break;
                    await session.DelayAsync(Tick, cancel);
                }
                while (true)
                {
                    var failure = await RefreshAsync(subscription, top, onWaiting, cancel);
                    var seconds = options.Poll.TotalSeconds;
                    lock (gate)
                    {
                        subscription.IdlePolls = subscription.IsStreamed ? 1 : Math.Min(subscription.IdlePolls + 1, 3);
                        seconds *= Math.Max(subscription.IdlePolls, subscriptions.Count(each => !each.IsStreamed) / 3.0);
                    }
                    await session.DelayAsync(TimeSpan.FromSeconds(0.75 * seconds) + session.Jitter(seconds / 2, failure), cancel);
                }
            }
            catch (Exception error) { lock (gate) subscription.End(error); }
        }

        async Task<LaurelException> RefreshAsync(Subscription subscription, Func<string> top, Action<LaurelException> onWaiting, CancellationToken cancel)
        {
            lock (gate) if (subscription.IsStreamed) return null;
            try
            {
                var page = await session.RequestAsync(new Request("GET", top()), 0, cancel);
                lock (gate)
                {
                    if (!subscription.IsStreamed) subscription.Show(page);
                    if (!subscription.IsRefused) return null;
                }
                // The leaderboard is back, and only a new stream will carry it.
                Reconnect();
                return null;
            }
            catch (LaurelException error)
            {
                lock (gate)
                {
                    if (!subscription.Outlasts(error)) throw;
                    if (subscription.IsStreamed) return error;
                    subscription.Shown = null;
                }
                onWaiting(error);
                return error;
            }
        }

        async void Reconnect()
        {
            CancellationTokenSource previous, own = new CancellationTokenSource();
            List<string> pairs;
            TimeSpan pause;
            lock (gate)
            {
                previous = connection;
                connection = own;
                pairs = subscriptions.Select(each => Leaderboard.Pair("subscription", each.Text)).Distinct().Take(SubscriptionCountMax).ToList();
                pause = Disconnect();
            }
            previous?.Cancel();
            while (pairs.Sum(pair => pair.Length) > QueryLengthMax) pairs.RemoveAt(pairs.Count - 1);
            while (pairs.Count > 0 && options.Transport.CanStream && !session.Closing.IsCancellationRequested)
            {
                var start = clock.Elapsed + pause;
                LaurelException failure = null;
                try
                {
                    await session.DelayAsync(pause, own.Token);
                    await session.StreamAsync("/v1/live?" + string.Concat(pairs).Substring(1), (name, data) => Dispatch(own, name, data), own.Token);
                }
                catch (Exception error) { failure = error as LaurelException; }
                lock (gate)
                {
                    if (connection != own) return;
                    // Polling finds out whether any other error concerns a ranking.
                    if (failure != null && (failure.Code == "player_blocked" || failure.Status == 401) && !failure.IsOffline)
                    {
                        foreach (var each in subscriptions) each.End(failure);
                        return;
                    }
                    isDown = true;
                    if (clock.Elapsed - start > TimeSpan.FromMinutes(1)) failures = 0;
                    retryAt = clock.Elapsed + session.Backoff(5, failures++, 120, failure);
                    pause = Disconnect();
                }
            }
        }

        /// <summary>Returns the pause before the next connection, in which changes that come together are collected.</summary>
        TimeSpan Disconnect()
        {
            foreach (var each in subscriptions) each.IsStreamed = each.IsRefused = false;
            var left = retryAt - clock.Elapsed;
            return left > Tick ? left : Tick;
        }

        void Dispatch(CancellationTokenSource source, string name, object data)
        {
            lock (gate)
            {
                if (source != connection) return;
                isDown = false;
                foreach (var each in subscriptions.FindAll(other => other.Text == data.Text("subscription")))
                {
                    if (name == "refused")
                    {
                        var error = LaurelException.FromProblem(data);
                        each.IsRefused = true;
                        if (!each.Outlasts(error)) each.End(error);
                    }
                    if (name == "page") each.IsStreamed = true;
                    if (name == "page" || name == "me") each.Show(data);
                }
            }
        }

        sealed class Subscription
        {
            static readonly string[] Content = { "entries", "me", "total", "ranking", "season", "season_over" };

            public string Text, Shown;
            public bool IsStreamed, IsRefused;
            public int IdlePolls;
            public TaskCompletionSource<bool> Changed = Signal();
            readonly Dictionary<string, object> page = new Dictionary<string, object>();
            ExceptionDispatchInfo failure;

            /// <summary>A refusal before the first page is the caller's mistake. A later one, such as a deletion, may be undone.</summary>
            public bool Outlasts(LaurelException error)
            {
                if (error.IsOffline || error.Status >= 500) return true;
                return page.Count > 0 && error.Status != 401 && error.Code != "player_blocked" && error.Code != "invalid_parameter";
            }

            public void Show(object data)
            {
                foreach (var member in (Dictionary<string, object>)data) page[member.Key] = member.Value;
                var content = Json.Write(Content.Select(name => page.Get(name)));
                if (!page.ContainsKey("entries") || content == Shown) return;
                Shown = content;
                IdlePolls = 0;
                Changed.TrySetResult(true);
            }

            public void End(Exception error)
            {
                failure = failure ?? ExceptionDispatchInfo.Capture(error);
                Changed.TrySetResult(true);
            }

            public object Take()
            {
                failure?.Throw();
                Changed = Signal();
                return new Dictionary<string, object>(page);
            }

            static TaskCompletionSource<bool> Signal() => new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
