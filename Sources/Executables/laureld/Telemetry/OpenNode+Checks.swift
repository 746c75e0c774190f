import AdminUseCases
import ControlPlane
import HostProcess
import NIOPosix
import NodeCalls
import NodeLink
import NodeRuntime
import NodeStorage
import Synchronization
import Telemetry
import Tenancy
import Webhooks

extension OpenNode {
    /// The faults of this node and the other live ones.
    var diagnostics: @Sendable () async -> [NodeDiagnosis] {
        { [context, node, links = peers?.links] in
            await DiagnosticsExchange(context: context).collect(
                on: node.configuration.node, from: node.knownMembers, through: links)
        }
    }

    func makeMachineMonitor() -> MachineMonitor {
        MachineMonitor(context.settings, diskPath: peers == nil ? context.directory.logPath : context.directory.path)
    }

    /// Adds the health checks of the node as a whole. Components add theirs where they are opened.
    func addChecks() {
        let (checks, machine, directory) = (context.checks, makeMachineMonitor(), control.directory)
        let start = ContinuousClock.now
        checks.add {
            (try? await NIOThreadPool.singleton.runIfActive { machine.faults(at: start.duration(to: .now)) }) ?? []
        }
        checks.add {
            guard directory.age ?? start.duration(to: .now) > .seconds(10) else { return [] }
            let advice = "Look for the database's error in the node's log. Known keys keep working."
            return [Fault(.postgres, "The control database can't be read.", advice: advice)]
        }
        checks.add { [node, watchdog, share, webhookHealth] in
            // The shards of a stuck event loop would never respond.
            guard watchdog.stuckCount == 0 else {
                return [Fault(.node, "The node is stuck.", advice: "Save its log for a bug report, and restart it.")]
            }
            let faults = await node.faults()
            guard webhookHealth.hasFailures else { return faults }
            let own = await share()
            let endpoints = directory.endpoints
            let projects = directory.customers.compactMap { tenant, project, _ -> WebhookHealth.Project? in
                guard let list = endpoints[project.id.text], own.includes(project.id.text) else { return nil }
                return (project.id.text, tenant.id.text, list)
            }
            return faults + webhookHealth.faults(of: projects, at: SystemClock().uptime())
        }
        guard Instrument.areOn else { return }
        let traffic = Mutex(TrafficCheck())
        checks.add { traffic.withLock { $0.faults(in: Instrument.families, at: start.duration(to: .now)) } }
    }
}
