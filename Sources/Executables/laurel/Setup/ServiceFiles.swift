/// The systemd units of a cluster's hosts, and the scripts that install and start them.
///
/// Invariant: no installed file lets a node create the log. Only `start --create-log` does, for one start.
enum ServiceFiles {
    static func of(_ host: ClusterPlan.Host, backupDirectory: String?) -> [String: String] {
        let unit = nodeUnit + (backupDirectory.map(access) ?? "")
        var files = ["install": install(on: host), "start": start, "cluster.conf": unit]
        if host.nats != nil { files["laurel-nats.service"] = natsUnit }
        return files
    }

    static func deploy(to hosts: [ClusterPlan.Host]) -> String {
        #"""
        #!/bin/sh
        \#(HostConfiguration.heading)
        # deploy [--create-log] [HOST...]: installs the hosts' files over SSH, then starts the nodes one at a time.
        set -eu
        fail() { echo "deploy: $*" >&2; exit 1; }
        as_root() { ${SSH:-ssh} "$host" "\$([ \$(id -u) = 0 ] || echo sudo) sh -ec '$1'"; }
        here=$(dirname "$0")

        create=
        if [ "${1:-}" = --create-log ]; then
            [ ! -e "$here/log-created" ] ||
                fail "the log was already created, so leave out --create-log. If it is lost, restore a backup."
            create=$1
            shift
        fi
        [ $# -gt 0 ] || set -- \#(hosts.map(\.address).joined(separator: " "))
        for host; do
            [ -f "$here/hosts/$host/install" ] || fail "unknown host $host. Usage: deploy [--create-log] [HOST...]"
        done
        # An unreadable file would go unnoticed in a pipe.
        archive=$(mktemp)
        trap 'rm -f "$archive"' EXIT
        mkdir -p "$here/files"
        for host; do
            echo "$host: installing"
            tar -chf "$archive" -C "$here" files -C "hosts/$host" .
            as_root 'd=$(mktemp -d); trap "rm -r $d" EXIT; tar -xmof - -C $d; sh $d/install' <"$archive" ||
                fail "stopped at $host. Fix the problem above, and run deploy again."
        done
        for host; do
            echo "$host: starting"
            as_root 'sh ${DESTDIR:-}/etc/laurel/start '$create </dev/null ||
                fail "stopped at $host. 'sudo laurel doctor' there says what to do."
            [ -e "$here/log-created" ] || date >"$here/log-created"
            create=
        done
        echo "Next: ssh $1 sudo laurel doctor"
        """#
    }

    private static let prelude = #"""
        set -eu
        fail() { echo "$*" >&2; exit 1; }
        # With DESTDIR, files go below that directory, and commands that change the system are only printed.
        root=${DESTDIR:-}
        run() { if [ -n "$root" ]; then echo "$*"; else "$@"; fi; }
        etc=$root/etc/laurel
        """#

    private static func install(on host: ClusterPlan.Host) -> String {
        #"""
        #!/bin/sh
        \#(HostConfiguration.heading)
        # Installs this folder's files on their host, and starts NATS. Afterwards, /etc/laurel/start starts the node.
        \#(prelude)
        units=$root/etc/systemd/system data=$root/var/lib/laurel name=\#(host.isIPAddress ? "" : host.address)
        cd "$(dirname "$0")"

        command -v laureld >/dev/null || fail "Install Laurel on this host first."
        if [ -e nats.conf ]; then
            nats-server --version | grep -Eq 'v(2\.(1[5-9]|[2-9][0-9])|[3-9])\.' ||
                fail "Install the official nats-server 2.15 or later on this host first."
        fi
        if [ -n "$name" ] && getent ahosts "$name" | grep -q '^127\.'; then
            fail "$name is a loopback address here, which other nodes can't reach. Correct /etc/hosts."
        fi
        if grep -Eqs '^LAUREL_(PEPPER|KEYS_SEED|CONTROL|HISTORY|CLUSTER)=' "$etc/environment"; then
            fail "$etc/environment overrides the cluster's name, secrets or databases. Remove those lines."
        fi
        if grep -qs '^cluster-log:' "$etc/laurel.yaml"; then
            # The first line of a certificate has its random serial number. During a rotation, the files share one of two.
            sed -n '/BEGIN/{n;p;}' cluster-ca.pem | grep -qxFf - "$etc/cluster-ca.pem" ||
                fail "This host belongs to another cluster, or has missed a rotation of the CA. Nothing was changed.
        To use it in this cluster, remove $etc/laurel.yaml and any other cluster's data."
        elif [ -d "$data/log" ]; then
            # The package starts a standalone node, whose data a cluster can't use.
            run systemctl stop laurel
            kept=$(mktemp -d "$data-standalone.XXXX")
            [ ! -e "$etc/laurel.yaml" ] || cp "$etc/laurel.yaml" "$kept"
            find "$data/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec mv -t "$kept" {} +
            echo "The standalone node was stopped. Its data and settings are now in $kept."
        fi

        put() { # SOURCE TARGET MODE OWNER
            if ! cmp -s "$1" "$2"; then
                touch "$etc/restart-needed"
                install -D -m "$3" "$1" "$2"
            fi
            run chown "$4" "$2"
        }
        run systemd-sysusers laurel.conf
        install -d "$etc"
        for file in cluster-ca.pem node.pem node.key gossip.keys laurel.yaml nats.conf files/*; do
            [ ! -e "$file" ] || put "$file" "$etc/${file#files/}" 600 laurel
        done
        put start "$etc/start" 700 root
        put cluster.conf "$units/laurel.service.d/cluster.conf" 644 root
        [ ! -e nats.conf ] || put laurel-nats.service "$units/laurel-nats.service" 644 root
        run systemctl daemon-reload
        if [ -e nats.conf ]; then
            run systemctl enable --quiet laurel-nats
            # A running server only reloads, so that the log keeps its majority.
            if [ -e "$etc/restart-needed" ]; then action=reload-or-restart; else action=start; fi
            run systemctl $action laurel-nats
        fi
        """#
    }

    private static let start = #"""
        #!/bin/sh
        \#(HostConfiguration.heading)
        # start [--create-log]: starts the node, or restarts it if its files have changed.
        \#(prelude)

        if [ "$*" = --create-log ]; then
            trap 'rm -f "$root/run/laurel-create-log"' EXIT
            trap 'exit 1' HUP INT PIPE TERM
            mkdir -p "$root/run"
            echo LAUREL_CLUSTER_LOG_CREATE_ONCE=true >"$root/run/laurel-create-log"
            echo "Creating the log."
        elif [ $# -gt 0 ]; then
            fail "Usage: start [--create-log]"
        fi
        is_settled() { status=$(run laurel cluster status 2>&1) && ! echo "$status" | grep -q '^Under way'; }

        run systemctl enable --quiet laurel
        if run systemctl is-active --quiet laurel; then
            [ -e "$etc/restart-needed" ] || exit 0
            # The node that was restarted before this one must have its shards back.
            settled=0
            for round in $(seq 300); do
                if is_settled; then
                    settled=$((settled + 1))
                else
                    settled=0
                    [ $((round % 20)) != 3 ] || echo "Waiting for a healthy cluster before this node restarts. If a node is gone for good, run: laurel cluster nodes remove NODE
        $status"
                fi
                [ $settled -lt 3 ] || break
                run sleep 1
            done
            [ $settled = 3 ] || fail "$status
        The cluster isn't healthy, so this node keeps running. To restart it anyway, stop it first."
        fi
        if ! run systemctl restart laurel; then
            journalctl --unit laurel --lines 10 --output cat --no-pager >&2
            exit 1
        fi
        rm -f "$etc/restart-needed"
        """#

    /// The service's file system is read-only otherwise.
    private static func access(to directory: String) -> String {
        let path = directory.replacing("%", with: "%%").replacing(/["\\]/) { "\\\($0.output)" }
        return "\nReadWritePaths=\"-\(path)\"\n\n[Unit]\nRequiresMountsFor=\"\(path)\""
    }

    /// Extends the package's laurel.service.
    private static let nodeUnit = """
        \(HostConfiguration.heading)
        [Unit]
        # At shutdown, the node needs the log to hand over its shards.
        After=laurel-nats.service

        [Service]
        # Exists only during `start --create-log`.
        EnvironmentFile=-/run/laurel-create-log
        """

    private static let natsUnit = """
        \(HostConfiguration.heading)
        [Unit]
        Description=NATS server for Laurel's log
        Wants=network-online.target
        After=network-online.target
        StartLimitIntervalSec=0

        [Service]
        Type=exec
        ExecStart=/usr/bin/env nats-server --config /etc/laurel/nats.conf
        ExecReload=/bin/sh -c 'kill -HUP $MAINPID'
        User=laurel
        StateDirectory=laurel-nats
        StateDirectoryMode=0700
        Restart=always
        RestartSec=2
        LimitNOFILE=65536
        # On a busy host, each message would otherwise preempt the node that is about to send the next one.
        CPUSchedulingPolicy=batch
        CapabilityBoundingSet=
        NoNewPrivileges=yes
        PrivateDevices=yes
        PrivateTmp=yes
        ProtectHome=yes
        ProtectSystem=strict
        UMask=0077

        [Install]
        WantedBy=multi-user.target
        """
}
