// Plays a scene's script: Scene.exe SCRIPT PLATFORM CLICKS FIELD=VALUE…
using System;
using System.Linq;
using System.Reflection;
using System.Threading.Tasks;
using UnityEngine;

static class Scene
{
    static void Main(string[] arguments)
    {
        Player.Run(() => Play(arguments));
        Shutdown.WaitForIdlePool();
    }

    static async Task Play(string[] arguments)
    {
        var type = Type.GetType(arguments[0]);
        var script = Activator.CreateInstance(type);
        Application.platform = (RuntimePlatform)Enum.Parse(typeof(RuntimePlatform), arguments[1]);
        GUILayout.Clicks = int.Parse(arguments[2]);
        foreach (var field in arguments.Skip(3).Select(text => text.Split('='))) type.GetField(field[0]).SetValue(script, field[1]);
        Action<string> send = name => type.GetMethod(name, BindingFlags.Instance | BindingFlags.NonPublic).Invoke(script, null);
        send("OnEnable");
        for (var input = Task.Run(() => Console.ReadLine()); !input.IsCompleted || GUILayout.Clicks > 0; await Task.Yield()) send("OnGUI");
        send("OnDisable");
    }
}
