#if UNITY_5_3_OR_NEWER
using System;
using System.Collections.Generic;
using System.IO;
using System.Threading;
using System.Threading.Tasks;
using UnityEngine;
using UnityEngine.Networking;

namespace Laurel
{
    /// <summary>
    /// The transport in Unity, for the main thread. WebGL has no threads, timers or sockets, so it waits with Task.Yield,
    /// which Unity's player loop resumes in the next frame.
    /// </summary>
    public sealed class UnityTransport : ITransport
    {
        public bool CanStream => Application.platform != RuntimePlatform.WebGLPlayer;

        public async Task DelayAsync(TimeSpan time, CancellationToken cancel)
        {
            var end = Time.realtimeSinceStartupAsDouble + time.TotalSeconds;
            while (Time.realtimeSinceStartupAsDouble < end && !cancel.IsCancellationRequested) await Task.Yield();
            cancel.ThrowIfCancellationRequested();
        }

        public async Task<ResponseHead> SendAsync(
            string method, string url, IReadOnlyDictionary<string, string> headers, byte[] body, Action<byte[], int> receive, CancellationToken cancel)
        {
            using (var request = new UnityWebRequest(new Uri(url), method) { downloadHandler = new Receiver(receive), redirectLimit = 0 })
            {
                if (body != null) request.uploadHandler = new UploadHandlerRaw(body);
                foreach (var header in headers) request.SetRequestHeader(header.Key, header.Value);
                var sending = Start(request);
                while (!sending.isDone && !cancel.IsCancellationRequested) await Task.Yield();
                if (!sending.isDone) request.Abort();
                cancel.ThrowIfCancellationRequested();
                if (request.result != UnityWebRequest.Result.Success && request.result != UnityWebRequest.Result.ProtocolError)
                    throw new IOException(request.error);
                return new ResponseHead((int)request.responseCode, request.GetResponseHeader);
            }
        }

        static AsyncOperation Start(UnityWebRequest request)
        {
            try { return request.SendWebRequest(); }
            catch (InvalidOperationException error) when (error.Message.Contains("Insecure connection"))
            {
                throw new NotSupportedException("Unity blocks http://. Use https://, or set \"Allow downloads over HTTP\" in Player Settings.", error);
            }
        }

        sealed class Receiver : DownloadHandlerScript
        {
            readonly Action<byte[], int> receive;

            public Receiver(Action<byte[], int> receive) : base(new byte[16384]) { this.receive = receive; }

            protected override bool ReceiveData(byte[] data, int dataLength)
            {
                if (data != null) receive(data, dataLength);
                return true;
            }
        }
    }
}
#endif
