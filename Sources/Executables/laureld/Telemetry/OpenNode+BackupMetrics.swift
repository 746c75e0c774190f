import AdminAPI
import AdminUseCases
import BackupArchives
import Telemetry
import Tenancy
import UseCases

extension OpenNode {
    var backupProbe: Survey.Probe {
        { [shipper] in
            let health = BackupHealth(shipper?.status, at: AccessClock.system.now())
            let states = BackupHealth.State.allCases.map { state -> (String, Double?) in
                (state.rawValue, state == health.state ? 1 : 0)
            }
            let age: Double? = health.ageSeconds.map { Double($0) }
            return [MetricFamily(.backupState, by: "state", states), MetricFamily(.backupAge, age)]
        }
    }
}
