using System;
using System.Collections.Generic;
using System.Linq;

namespace Laurel
{
    /// <summary>What is wrong with one field of a request.</summary>
    public sealed class FieldError
    {
        public readonly string Field, Code, Message;

        internal FieldError(object json)
        {
            Field = json.Text("field");
            Code = json.Text("code");
            Message = json.Text("message");
        }
    }

    public sealed class LaurelException : Exception
    {
        // Refusals that aren't about the score.
        static readonly string[] Waiting =
            { "address_denied", "bad_answer", "missing_scope", "not_found", "plan_limit", "player_blocked", "slow_body", "tenant_suspended" };

        /// <summary>One of docs/reference/errors.md, or network, timeout, no_token, not_signed_in, bad_answer, queue_full.</summary>
        public string Code { get; }
        public string Detail { get; }
        /// <summary>Often empty.</summary>
        public IReadOnlyList<FieldError> Errors { get; internal set; } = new FieldError[0];
        /// <summary>0 without an answer.</summary>
        public int Status { get; }
        public string RequestId { get; }
        public TimeSpan? RetryAfter { get; }
        /// <summary>Of a submission: with this key it can be sent again.</summary>
        public string IdempotencyKey { get; internal set; }
        /// <summary>A failed token renewal says nothing about the request that needed the token.</summary>
        internal bool IsFromRenewal;

        internal LaurelException(string code, string detail, ResponseHead head = null, Exception cause = null) : base($"{code}: {detail}", cause)
        {
            Code = code;
            Detail = detail;
            Status = head?.Status ?? 0;
            RequestId = head?.RequestId;
            if (uint.TryParse(head?.RetryAfter, out var seconds)) RetryAfter = TimeSpan.FromSeconds(seconds);
        }

        internal static LaurelException BadAnswer(ResponseHead head) => new LaurelException("bad_answer", "The answer isn't from Laurel.", head);

        internal static LaurelException NotSignedIn() => new LaurelException("not_signed_in", "Sign in first. That needs a client with a PublishableKey.");

        /// <summary>Reads a problem document, or one element of a batch's results.</summary>
        internal static LaurelException FromProblem(object json, ResponseHead head = null)
        {
            var errors = json.Get("errors") as List<object> ?? new List<object>();
            head = head ?? new ResponseHead((int)json.RequiredNumber("status"), name => null);
            return new LaurelException(json.Text("code"), json.Text("detail"), head) { Errors = errors.ConvertAll(each => new FieldError(each)) };
        }

        internal bool IsPassing => Status == 0 || Status == 429 || (Status >= 502 && Status <= 504);
        internal bool IsOffline => IsPassing || Code == "bad_answer";

        /// <summary>Whether a queued score has to wait for something that needn't stop the others.</summary>
        internal bool IsHold => (Code == "plan_limit" || Code == "shard_corrupted" || Code == "unknown_leaderboard") && !IsFromRenewal;

        /// <summary>Whether the score might be accepted without its attachment.</summary>
        internal bool IsAboutSize => (Status == 413 || Code == "limit_reached" || (Code == "plan_limit" && RetryAfter == null)) && !IsFromRenewal;

        /// <summary>Whether it settles a queued score.</summary>
        internal bool IsFinal => !IsFromRenewal && Status >= 400 && Status < 500 && Status != 401 && Status != 429 && !Waiting.Contains(Code);
    }
}
