using System;
using System.Collections.Generic;
using System.Linq;
using System.Security.Cryptography;
using System.Text;

namespace Laurel
{
    /// <summary>A request through all its tries.</summary>
    sealed class Request
    {
        public const string Update = "/v1/scores/update", Sessions = "/v1/sessions";
        public readonly string Method, Path, Body;
        public readonly Dictionary<string, string> Headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        /// <summary>Overrides the option.</summary>
        public int? Tries;
        /// <summary>Added to the timeout and the deadline.</summary>
        public TimeSpan Allowance;

        public Request(string method, string path, string body = null, IDictionary<string, string> headers = null)
        {
            Method = method;
            Path = path;
            Body = body;
            if (body != null) Headers["Content-Type"] = "application/json";
            if (HasScores) Headers["Idempotency-Key"] = RandomKey();
            foreach (var header in headers ?? new Dictionary<string, string>()) Headers[header.Key] = header.Value;
            if (Headers.Values.Any(value => value.Any(letter => letter < ' ' || letter > '~')))
                throw new ArgumentException("Keys and other headers must be visible ASCII characters.");
        }

        public static long Now => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        public static string RandomKey() => Guid.NewGuid().ToString("N");

        public bool HasScores => Path.StartsWith("/v1/scores/", StringComparison.Ordinal);

        public string Key => Headers.TryGetValue("Idempotency-Key", out var key) ? key : null;

        public bool IsRepeatable =>
            Key != null || Method == "GET" || Method == "PUT" || Path == Sessions
            || (Method == "POST" && Path.Split('?')[0].EndsWith("/ranks", StringComparison.Ordinal));

        /// <summary>Tells the server how long ago the first try was: a day if the clock was set back.</summary>
        public void SetAge(long sentAt) => Headers["Idempotency-Age"] = (Now < sentAt ? 86400 : (Now - sentAt + 999) / 1000).ToString();

        public void Sign(string secret)
        {
            string time = (Now / 1000).ToString(), nonce = RandomKey();
            using (var hmac = new HMACSHA256(Encoding.UTF8.GetBytes(secret)))
            {
                var digest = hmac.ComputeHash(Encoding.UTF8.GetBytes($"{time}.{nonce}.{Body}"));
                Headers["Laurel-Signature"] = $"t={time},n={nonce},v1=" + string.Concat(digest.Select(value => value.ToString("x2")));
            }
        }
    }
}
