using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Laurel
{
    /// <summary>Reads the members of parsed JSON. Missing ones are null.</summary>
    static class Fields
    {
        public static Dictionary<string, object> Parse(string text)
        {
            try { return Json.Parse(text) as Dictionary<string, object>; }
            catch (FormatException) { return null; }
        }

        public static object Get(this object json, string name) =>
            json is Dictionary<string, object> members && members.TryGetValue(name, out var value) ? value : null;

        public static string Text(this object json, string name) => json.Get(name) as string;
        public static long? Number(this object json, string name) => json.Get(name) as long?;
        public static bool Flag(this object json, string name) => true.Equals(json.Get(name));

        public static long RequiredNumber(this object json, string name)
        {
            if (json.Get(name) is long number) return number;
            throw LaurelException.BadAnswer(null);
        }

        public static DateTimeOffset? Time(this object json, string name) =>
            json.Get(name) is string text ? DateTimeOffset.Parse(text, CultureInfo.InvariantCulture) : (DateTimeOffset?)null;

        public static List<T> List<T>(this object json, string name, Func<object, T> read)
        {
            if (json.Get(name) is List<object> list) return list.Select(read).ToList();
            throw LaurelException.BadAnswer(null);
        }

        public static List<T> OptionalList<T>(this object json, string name, Func<object, T> read) =>
            json.Get(name) == null ? new List<T>() : json.List(name, read);

        public static List<Score> Scores(this object json, string name = "score") =>
            (json.Get(name + "s") as List<object> ?? new List<object> { json.Get(name) }).Where(value => value != null).Select(Score.Of).ToList();
    }
}
