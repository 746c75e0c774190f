import AsyncIO
import ControlDatabase
import HostProcess
import Leaderboards
import NodeSettings
import NodeStorage
import SQLDatabases

extension ClockGuard {
    /// After a reboot, a gap of up to an hour is taken for downtime.
    private static let plausibleDowntimeMilliseconds: Int64 = 3_600_000

    /// Guards the time of this process. Call it before opening anything that reads the time.
    static func install(_ context: StartContext) async {
        let wait = Int64(context.settings.clockConfirmSeconds) * 1000
        guard wait > 0 else { return }
        let (saved, uptime) = (context.directory.savedClock(), WallClock.uptime)
        let machine = WallClock.machineTime - uptime
        var trusted = machine
        var witnesses = Witness.ntp
        if let saved, !saved.boot.isEmpty, saved.boot == HostClock.bootID, saved.uptime <= uptime {
            // The uptime tells exactly how long the node was stopped.
            trusted = saved.time - saved.uptime
        } else {
            let last = saved.map { $0.time - uptime }
            if let last, machine - last > plausibleDowntimeMilliseconds { trusted = last }
            if witnesses.isEmpty, let url = context.settings.controlURL, !url.hasPrefix("sqlite:"),
                let postgres = try? PostgresConfiguration(url: url)
            {
                witnesses = Witness.database(at: await SQLControlStore.serverTime(postgres))
                for witness in witnesses { trusted = min(trusted, witness.offset) }
            }
            trusted = max(trusted, last ?? trusted)
        }
        // Part of the wait always remains, so that the other nodes are heard first.
        let waited = min(saved?.waited ?? 0, max(0, wait - 10_000))
        var clockGuard = ClockGuard(
            trusted: trusted, machineOffset: machine, steadySince: uptime - waited, waitMilliseconds: wait)
        _ = clockGuard.consult(witnesses, at: uptime)
        WallClock.install(clockGuard)
    }
}

extension ClockGuard.Witness {
    /// Empty unless the clock is synchronized.
    static var ntp: [Self] {
        let time = HostClock.synchronizedTime(near: WallClock.machineTime)
        return time.map { [Self(.ntp, offset: $0 - WallClock.uptime)] } ?? []
    }

    static func database(at time: Timestamp?) -> [Self] {
        time.map { [Self(.database, offset: $0.milliseconds - WallClock.uptime)] } ?? []
    }
}
