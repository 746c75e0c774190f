using System;
using Laurel;
using UnityEngine;

/// <summary>Each click is a point, also without a network. The leaderboard needs the operator sum.</summary>
public sealed class Clicker : MonoBehaviour
{
    public string url = "http://127.0.0.1:8080";
    [Tooltip("Only to try it. Players can read a key in a game: use LaurelOptions.PublishableKey or Token.")]
    public string key = "";
    public string leaderboard = "clicks";
    public string player = "ann";

    LaurelClient laurel;
    Page page;
    string news = "";

    async void OnEnable()
    {
        var queue = new QueueOptions(
            new PlayerPrefsStore(player),
            onRefused: (item, error) => news = error.Detail,
            onUncertain: item => news = "A click may not have counted.")
        {
            OnSent = (item, place) => news = $"You are number {place.Rank}.",
            OnWaiting = error => news = $"Your clicks are kept for later ({error.Message})",
        };
        laurel = new LaurelClient(url, new LaurelOptions { Key = key, Queue = queue });
        try { await laurel.Leaderboard(leaderboard).LiveAsync(newest => page = newest); }
        catch (LaurelException error) { news = error.Detail; }
    }

    void OnDisable() => laurel?.Dispose();

    void OnGUI()
    {
        // Names are text, whatever is in them.
        GUI.skin.label.richText = false;
        if (GUILayout.Button("Click")) laurel.Queue.Submit(leaderboard, player, 1);
        GUILayout.Label(news);
        foreach (var entry in page?.Entries ?? Array.Empty<Entry>()) GUILayout.Label($"{entry.Rank}. {entry.Name ?? entry.User} {entry.Display ?? entry.Score.ToString()}");
    }
}
