using System.IO;
using System.Linq;
using System.Threading;

/// <summary>
/// When Main returns, Mono aborts the threads of its pool. Mono 6.8 crashes if one of them is in a static constructor then
/// ("Assertion at object.c:585"), as it can be during the first request of a process. If one is just about to sleep, it misses
/// the end, and the process waits for it. So each program calls this last.
/// </summary>
static class Shutdown
{
    public static void WaitForIdlePool()
    {
        // The one thread that may be awake is this one.
        while (BusyWorkers() > 0 || Directory.GetDirectories("/proc/self/task").Count(IsAwake) > 1) Thread.Sleep(1);
    }

    static int BusyWorkers()
    {
        int all, available, ports;
        ThreadPool.GetMaxThreads(out all, out ports);
        ThreadPool.GetAvailableThreads(out available, out ports);
        return all - available;
    }

    // Mono doesn't count a worker that is starting, or on its way to sleep. The kernel does.
    static bool IsAwake(string thread)
    {
        try { return !File.ReadAllText(thread + "/stat").Contains(") S "); }
        catch (IOException) { return true; }
    }
}
