using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.IO;
using System.Text;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>The body of one answer while it arrives. Server-sent events are taken out of it at once.</summary>
    sealed class Body
    {
        readonly MemoryStream bytes = new MemoryStream();
        readonly Action<string, object> onEvent;
        readonly Stopwatch clock = Stopwatch.StartNew();
        readonly TaskCompletionSource<bool> failure = new TaskCompletionSource<bool>();
        string name = "page";

        public Body(Action<string, object> onEvent) { this.onEvent = onEvent; }

        /// <summary>Since the request began, or since a stream last spoke.</summary>
        public TimeSpan Waited => clock.Elapsed;

        /// <summary>Ends with the exception of the game's handler, which a transport would swallow or take for its own.</summary>
        public Task Failure => failure.Task;

        public void Receive(byte[] data, int count)
        {
            var start = 0;
            for (int end; onEvent != null && (end = Array.IndexOf(data, (byte)'\n', start, count - start)) >= 0; start = end + 1)
            {
                bytes.Write(data, start, end - start);
                Read(Take());
            }
            bytes.Write(data, start, count - start);
        }

        public string Text => Encoding.UTF8.GetString(bytes.GetBuffer(), 0, (int)bytes.Length);

        public string Take()
        {
            var text = Text;
            bytes.SetLength(0);
            return text;
        }

        public object Result(ResponseHead head)
        {
            if (head.Status < 300 && head.Type.Contains("octet-stream")) return bytes.ToArray();
            var text = Take();
            if (head.Status == 204) return null;
            if (head.Status < 300 && (head.Type.Contains("ndjson") || head.Type.Contains("csv"))) return text;
            var json = Fields.Parse(text);
            if (head.Status < 300 && json != null) return json;
            if (!head.Type.Contains("problem+json") || json.Text("code") == null) throw LaurelException.BadAnswer(head);
            throw LaurelException.FromProblem(json, head);
        }

        void Read(string line)
        {
            clock.Restart();
            if (line == "") name = "page";
            if (line.StartsWith("event: ", StringComparison.Ordinal)) name = line.Substring(7);
            if (!line.StartsWith("data: ", StringComparison.Ordinal) || Failure.IsCompleted) return;
            try { onEvent(name, Json.Parse(line.Substring(6))); }
            catch (Exception error) { failure.TrySetException(error); }
        }
    }
}
