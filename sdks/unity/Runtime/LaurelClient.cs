using System;
using System.Collections.Generic;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    public sealed class LaurelOptions
    {
        /// <summary>An API key, for servers.</summary>
        public string Key;
        /// <summary>Fetches a player's token: for the first request, and whenever the server refuses the last one.</summary>
        public Func<Task<string>> Token;
        /// <summary>For a game without a server. It can read rankings at once, and submit after SignInAsync.</summary>
        public string PublishableKey;
        /// <summary>Keeps the signed-in player's device secret. By default the queue's store.</summary>
        public IStore Store;
        /// <summary>The project's ID, for tokens without a prj claim.</summary>
        public string Project;
        /// <summary>The project's submit secret, if it wants scores signed.</summary>
        public string Secret;
        public QueueOptions Queue;
        public int Tries = 3;
        /// <summary>The longest pause before the first retry, doubled for each further one.</summary>
        public TimeSpan Delay = TimeSpan.FromMilliseconds(200);
        /// <summary>For each try.</summary>
        public TimeSpan Timeout = TimeSpan.FromSeconds(10);
        /// <summary>For all tries together.</summary>
        public TimeSpan Deadline = TimeSpan.FromSeconds(30);
        /// <summary>The pause between polls of a live board that gets no stream.</summary>
        public TimeSpan Poll = TimeSpan.FromSeconds(10);
#if UNITY_5_3_OR_NEWER
        public ITransport Transport = new UnityTransport();
#else
        public ITransport Transport = new HttpClientTransport();
#endif
    }

    /// <summary>A client of a Laurel server. In Unity, call it on the main thread; results and handlers come there too.</summary>
    public sealed partial class LaurelClient : IDisposable
    {
        readonly Session session;

        /// <summary>Null unless the options have one.</summary>
        public ScoreQueue Queue { get; }

        public LaurelClient(string url, string key) : this(url, new LaurelOptions { Key = key }) { }

        /// <summary>The address is such as https://scores.example, without /v1.</summary>
        public LaurelClient(string url, LaurelOptions options)
        {
            session = new Session(url, options);
            if (options.Queue != null) Queue = new ScoreQueue(session, options.Queue, options.Delay);
        }

        public Leaderboard Leaderboard(string id) => new Leaderboard(session, id);

        /// <summary>Calls any route. A string is sent as it is. Returns parsed <see cref="Json"/>, the text of an export, bytes or null.</summary>
        public Task<object> RequestAsync(
            string method, string path, object body = null, IDictionary<string, string> headers = null,
            CancellationToken cancel = default(CancellationToken)) =>
            session.RequestAsync(new Request(method, path, body == null ? null : body as string ?? Json.Write(body), headers), 0, cancel);

        /// <summary>Follows any live route until it is cancelled. Events are named page, me or overtaken. Not in WebGL.</summary>
        public Task EventsAsync(string path, Action<string, object> onEvent, CancellationToken cancel = default(CancellationToken)) =>
            session.WatchAsync(path, onEvent, cancel);

        /// <summary>Ends requests, live boards and the queue's work. Queued scores stay in their store.</summary>
        public void Dispose() => session.Closing.Cancel();
    }
}
