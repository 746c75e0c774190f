#if !UNITY_5_3_OR_NEWER
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Http;
using System.Threading;
using System.Threading.Tasks;

namespace Laurel
{
    /// <summary>The transport outside Unity.</summary>
    public sealed class HttpClientTransport : ITransport
    {
        static readonly HttpClient Client = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false, UseCookies = false })
        {
            Timeout = Timeout.InfiniteTimeSpan,
        };

        public bool CanStream => true;

        public Task DelayAsync(TimeSpan time, CancellationToken cancel) => Task.Delay(time, cancel);

        public async Task<ResponseHead> SendAsync(
            string method, string url, IReadOnlyDictionary<string, string> headers, byte[] body, Action<byte[], int> receive, CancellationToken cancel)
        {
            var request = new HttpRequestMessage(new HttpMethod(method), url) { Content = body == null ? null : new ByteArrayContent(body) };
#if !NETCOREAPP
            // The default is two connections, and each stream keeps one.
            var server = ServicePointManager.FindServicePoint(request.RequestUri);
            server.ConnectionLimit = Math.Max(server.ConnectionLimit, 64);
            server.UseNagleAlgorithm = false;
#endif
            request.Headers.ExpectContinue = false;
            foreach (var header in headers)
                if (!request.Headers.TryAddWithoutValidation(header.Key, header.Value)) request.Content?.Headers.Add(header.Key, header.Value);
            using (var response = await Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel))
            {
                var stream = await response.Content.ReadAsStreamAsync();
                var buffer = new byte[16384];
                var missing = response.Content.Headers.ContentLength;
                for (int count; (count = await stream.ReadAsync(buffer, 0, buffer.Length, cancel)) > 0; missing -= count) receive(buffer, count);
                if (missing > 0) throw new IOException("The answer was cut.");
                var fields = response.Headers.Concat(response.Content.Headers).ToLookup(
                    field => field.Key, field => field.Value.FirstOrDefault(), StringComparer.OrdinalIgnoreCase);
                return new ResponseHead((int)response.StatusCode, name => fields[name].FirstOrDefault());
            }
        }
    }
}
#endif
