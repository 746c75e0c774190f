using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;

namespace Laurel
{
    /// <summary>A queued score that can be compared with others, to find one that a full queue can spare.</summary>
    sealed class QueuedScore
    {
        static readonly string[] EntryFields = { "leaderboard", "user", "dimensions", "build" };
        Queued item;
        // Scores compete only if they are for the same entry.
        string entry;
        // Seasons start on a quarter of an hour in every time zone.
        long quarter;
        bool isOrderKnown;
        List<object> texts;
        // Higher is better, if the order is known.
        List<double> values;

        /// <summary>The oldest score that is beaten in its own season or, failing that, by a later score. Null if there is none.</summary>
        /// <param name="items">The queue, in order.</param>
        /// <param name="known">The columns of each leaderboard that the device has fetched.</param>
        public static Queued FindSpare(IEnumerable<Queued> items, object known)
        {
            var scores = items.Select(item => Of(item, known)).Where(score => score != null).ToList();
            foreach (var isSameSeason in new[] { true, false })
            {
                Func<QueuedScore, string> key = score => score.entry + (isSameSeason ? score.quarter : 0);
                var groups = scores.ToLookup(key);
                var spare = scores.OrderBy(score => !score.isOrderKnown).FirstOrDefault(score => score.item.SentAt == 0 && score.IsBeaten(groups[key(score)]));
                if (spare != null) return spare.item;
            }
            return null;
        }

        /// <summary>Null if every score counts, as in a sum, or if the server will refuse this one.</summary>
        static QueuedScore Of(Queued item, object known)
        {
            if (item?.At == null) return null;
            var texts = item.Submission.Get("scores") as List<object>;
            var columns = known.Get(item.Leaderboard) as List<object>;
            if (texts == null || (columns != null && columns.Count != texts.Count)) return null;
            var values = texts.Select((text, index) => Value(text as string, columns?[index], texts.Count == 1)).ToList();
            if (values.Any(value => double.IsNaN(value) || double.IsInfinity(value))) return null;
            var entry = texts.Count + Json.Write(EntryFields.Select(name => item.Submission.Get(name)).ToList());
            return new QueuedScore { item = item, entry = entry, quarter = item.At.Value / 900000, isOrderKnown = columns != null, texts = texts, values = values };
        }

        static double Value(string text, object column, bool isAlone)
        {
            if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)) return double.NaN;
            if (value < Score.Of(column.Get("min") ?? value).Double || value > Score.Of(column.Get("max") ?? value).Double) return double.NaN;
            switch (column.Text("operator") ?? "best")
            {
                case "best": return column.Text("order") == "asc" ? -value : value;
                case "min": return isAlone ? -value : double.NaN;
                case "max": return isAlone ? value : double.NaN;
                default: return double.NaN;
            }
        }

        bool IsBeaten(IEnumerable<QueuedScore> group)
        {
            var leads = new HashSet<int?>(group.Where(rival => rival.quarter >= quarter).Select(LeadOf));
            // Without a definition, it must lose in either order, and the operator may be "latest".
            return leads.Any(lead => lead >= 0 && (isOrderKnown || (group.Last() != this && leads.Contains(-lead))));
        }

        /// <summary>The deciding column from 1, negative if the rival is behind. 0 if the rival is equal and came first.</summary>
        int? LeadOf(QueuedScore rival)
        {
            for (var index = 0; index < texts.Count; index++)
            {
                if (texts[index].Equals(rival.texts[index])) continue;
                if (rival.values[index] == values[index]) return null;
                return rival.values[index] > values[index] ? index + 1 : -index - 1;
            }
            return string.CompareOrdinal(rival.item.Name, item.Name) < 0 ? 0 : (int?)null;
        }
    }
}
