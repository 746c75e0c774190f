using System;
using System.Collections.Generic;
using System.Security.Cryptography;
using System.Text;

namespace Laurel
{
    public static class PlayerToken
    {
        /// <summary>
        /// Creates an HS256 player token, by default for an hour and all leaderboards. The secret is the key's material, in base64.
        /// Call it on your server: the secret must not ship in a game.
        /// </summary>
        public static string Create(
            string user, string project, string keyId, string secret, TimeSpan? lifetime = null, IEnumerable<string> leaderboards = null,
            string issuer = null, string audience = null)
        {
            var key = Convert.FromBase64String(secret);
            if (key.Length < 32) throw new ArgumentException("secret must be at least 32 bytes, in base64.");
            var expiry = DateTimeOffset.UtcNow + (lifetime ?? TimeSpan.FromHours(1));
            var claims = new Dictionary<string, object> { ["sub"] = user, ["prj"] = project, ["exp"] = expiry.ToUnixTimeSeconds() };
            if (leaderboards != null) claims["lb"] = leaderboards;
            if (issuer != null) claims["iss"] = issuer;
            if (audience != null) claims["aud"] = audience;
            var signed = Part(new Dictionary<string, object> { ["alg"] = "HS256", ["kid"] = keyId }) + "." + Part(claims);
            using (var hmac = new HMACSHA256(key)) return signed + "." + Base64Url(hmac.ComputeHash(Encoding.UTF8.GetBytes(signed)));
        }

        static string Part(object json) => Base64Url(Encoding.UTF8.GetBytes(Json.Write(json)));
        static string Base64Url(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=').Replace('+', '-').Replace('/', '_');
    }
}
