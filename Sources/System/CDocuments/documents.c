#include "CDocuments.h"

// Standard since C23, and known to the compiler in earlier ones.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const char first_day[] = {
#embed "../../../docs/first-day.mp4"
};

// In the order of the list of pages. A change of any of the files has this one compiled again.
static const embedded_document documents[] = {
    {"First steps", "docs/quickstart.md", (const char[]){
#embed "../../../docs/quickstart.md" suffix(,)
    0}},
    {"First steps", "docs/dashboard.md", (const char[]){
#embed "../../../docs/dashboard.md" suffix(,)
    0}},
    {"First steps", "docs/features.md", (const char[]){
#embed "../../../docs/features.md" suffix(,)
    0}},
    {"First steps", "docs/promises.md", (const char[]){
#embed "../../../docs/promises.md" suffix(,)
    0}},
    {"For games", "docs/sdks.md", (const char[]){
#embed "../../../docs/sdks.md" suffix(,)
    0}},
    {"For games", "docs/api.md", (const char[]){
#embed "../../../docs/api.md" suffix(,)
    0}},
    {"For games", "docs/http-api.md", (const char[]){
#embed "../../../docs/http-api.md" suffix(,)
    0}},
    {"For games", "docs/atomic.md", (const char[]){
#embed "../../../docs/atomic.md" suffix(,)
    0}},
    {"For games", "docs/tournaments.md", (const char[]){
#embed "../../../docs/tournaments.md" suffix(,)
    0}},
    {"For games", "docs/rewards.md", (const char[]){
#embed "../../../docs/rewards.md" suffix(,)
    0}},
    {"For games", "docs/groups.md", (const char[]){
#embed "../../../docs/groups.md" suffix(,)
    0}},
    {"For games", "docs/test-clock.md", (const char[]){
#embed "../../../docs/test-clock.md" suffix(,)
    0}},
    {"For games", "docs/events.md", (const char[]){
#embed "../../../docs/events.md" suffix(,)
    0}},
    {"For games", "docs/webhooks.md", (const char[]){
#embed "../../../docs/webhooks.md" suffix(,)
    0}},
    {"For games", "docs/errors.md", (const char[]){
#embed "../../../docs/errors.md" suffix(,)
    0}},
    {"For games", "docs/redis.md", (const char[]){
#embed "../../../docs/redis.md" suffix(,)
    0}},
    {"For games", "docs/guides/importing.md", (const char[]){
#embed "../../../docs/guides/importing.md" suffix(,)
    0}},
    {"For games", "docs/guides/leaving-redis.md", (const char[]){
#embed "../../../docs/guides/leaving-redis.md" suffix(,)
    0}},
    {"For games", "docs/guides/leaving-nakama.md", (const char[]){
#embed "../../../docs/guides/leaving-nakama.md" suffix(,)
    0}},
    {"For games", "docs/guides/leaving-playfab.md", (const char[]){
#embed "../../../docs/guides/leaving-playfab.md" suffix(,)
    0}},
    {"For games", "docs/guides/live-boards.md", (const char[]){
#embed "../../../docs/guides/live-boards.md" suffix(,)
    0}},
    {"For games", "docs/guides/tournaments.md", (const char[]){
#embed "../../../docs/guides/tournaments.md" suffix(,)
    0}},
    {"For games", "docs/guides/clans.md", (const char[]){
#embed "../../../docs/guides/clans.md" suffix(,)
    0}},
    {"For games", "docs/guides/rewards.md", (const char[]){
#embed "../../../docs/guides/rewards.md" suffix(,)
    0}},
    {"For games", "docs/guides/rules.md", (const char[]){
#embed "../../../docs/guides/rules.md" suffix(,)
    0}},
    {"For games", "docs/guides/players.md", (const char[]){
#embed "../../../docs/guides/players.md" suffix(,)
    0}},
    {"For games", "docs/guides/bans.md", (const char[]){
#embed "../../../docs/guides/bans.md" suffix(,)
    0}},
    {"For games", "docs/guides/reviews.md", (const char[]){
#embed "../../../docs/guides/reviews.md" suffix(,)
    0}},
    {"For games", "docs/guides/erasing.md", (const char[]){
#embed "../../../docs/guides/erasing.md" suffix(,)
    0}},
    {"For games", "docs/guides/nats-events.md", (const char[]){
#embed "../../../docs/guides/nats-events.md" suffix(,)
    0}},
    {"For games", "docs/guides/history.md", (const char[]){
#embed "../../../docs/guides/history.md" suffix(,)
    0}},
    {"For games", "docs/guides/tenants.md", (const char[]){
#embed "../../../docs/guides/tenants.md" suffix(,)
    0}},
    {"For games", "docs/guides/charging.md", (const char[]){
#embed "../../../docs/guides/charging.md" suffix(,)
    0}},
    {"For games", "docs/billing.md", (const char[]){
#embed "../../../docs/billing.md" suffix(,)
    0}},
    {"For operators", "docs/installing.md", (const char[]){
#embed "../../../docs/installing.md" suffix(,)
    0}},
    {"For operators", "docs/operations.md", (const char[]){
#embed "../../../docs/operations.md" suffix(,)
    0}},
    {"For operators", "docs/operating/nginx.md", (const char[]){
#embed "../../../docs/operating/nginx.md" suffix(,)
    0}},
    {"For operators", "docs/operating/sizing.md", (const char[]){
#embed "../../../docs/operating/sizing.md" suffix(,)
    0}},
    {"For operators", "docs/telemetry.md", (const char[]){
#embed "../../../docs/telemetry.md" suffix(,)
    0}},
    {"For operators", "docs/operating/alerts.md", (const char[]){
#embed "../../../docs/operating/alerts.md" suffix(,)
    0}},
    {"For operators", "docs/configuration.md", (const char[]){
#embed "../../../docs/configuration.md" suffix(,)
    0}},
    {"For operators", "docs/cli.md", (const char[]){
#embed "../../../docs/cli.md" suffix(,)
    0}},
    {"For operators", "docs/admin-api.md", (const char[]){
#embed "../../../docs/admin-api.md" suffix(,)
    0}},
    {"For operators", "docs/control-database.md", (const char[]){
#embed "../../../docs/control-database.md" suffix(,)
    0}},
    {"For operators", "docs/security.md", (const char[]){
#embed "../../../docs/security.md" suffix(,)
    0}},
    {"For operators", "docs/operating/backup.md", (const char[]){
#embed "../../../docs/operating/backup.md" suffix(,)
    0}},
    {"For operators", "docs/upgrading.md", (const char[]){
#embed "../../../docs/upgrading.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/cluster.md", (const char[]){
#embed "../../../docs/operating/cluster.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/kubernetes.md", (const char[]){
#embed "../../../docs/operating/kubernetes.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/dividing.md", (const char[]){
#embed "../../../docs/operating/dividing.md" suffix(,)
    0}},
    {"Clusters", "docs/scale.md", (const char[]){
#embed "../../../docs/scale.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/quarantine.md", (const char[]){
#embed "../../../docs/operating/quarantine.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/log-consumers.md", (const char[]){
#embed "../../../docs/operating/log-consumers.md" suffix(,)
    0}},
    {"Clusters", "docs/jetstream.md", (const char[]){
#embed "../../../docs/jetstream.md" suffix(,)
    0}},
    {"Clusters", "docs/operating/regions.md", (const char[]){
#embed "../../../docs/operating/regions.md" suffix(,)
    0}},
    {"Clusters", "docs/gossip.md", (const char[]){
#embed "../../../docs/gossip.md" suffix(,)
    0}},
    {"Background", "docs/ARCHITECTURE.md", (const char[]){
#embed "../../../docs/ARCHITECTURE.md" suffix(,)
    0}},
    {"Background", "docs/reliability.md", (const char[]){
#embed "../../../docs/reliability.md" suffix(,)
    0}},
    {"Background", "docs/benchmarks.md", (const char[]){
#embed "../../../docs/benchmarks.md" suffix(,)
    0}},
    {"Background", "docs/load-testing.md", (const char[]){
#embed "../../../docs/load-testing.md" suffix(,)
    0}},
    {"Background", "docs/decisions/README.md", (const char[]){
#embed "../../../docs/decisions/README.md" suffix(,)
    0}},

    // What pages lead to.
    {"", "docs/admin-openapi.yaml", (const char[]){
#embed "../../../docs/admin-openapi.yaml" suffix(,)
    0}},
    {"", "docs/openapi.yaml", (const char[]){
#embed "../../../docs/openapi.yaml" suffix(,)
    0}},
    {"", "docs/architecture.svg", (const char[]){
#embed "../../../docs/architecture.svg" suffix(,)
    0}},
    {"", "docs/dashboard.svg", (const char[]){
#embed "../../../docs/dashboard.svg" suffix(,)
    0}},
    {"", "docs/demonstration.svg", (const char[]){
#embed "../../../docs/demonstration.svg" suffix(,)
    0}},
    {"", "docs/first-day.mp4", first_day, sizeof first_day},
    {"", "docs/leaderboards.schema.json", (const char[]){
#embed "../../../docs/leaderboards.schema.json" suffix(,)
    0}},
    {"", "docs/overlay.svg", (const char[]){
#embed "../../../docs/overlay.svg" suffix(,)
    0}},
    {"", "docs/public-page.svg", (const char[]){
#embed "../../../docs/public-page.svg" suffix(,)
    0}},
    {"", "docs/data/README.md", (const char[]){
#embed "../../../docs/data/README.md" suffix(,)
    0}},
    {"", "docs/data/nba-war.csv", (const char[]){
#embed "../../../docs/data/nba-war.csv" suffix(,)
    0}},
    {"", "docs/decisions/0001-the-log-leads.md", (const char[]){
#embed "../../../docs/decisions/0001-the-log-leads.md" suffix(,)
    0}},
    {"", "docs/decisions/0002-leaf-index-instead-of-key-search.md", (const char[]){
#embed "../../../docs/decisions/0002-leaf-index-instead-of-key-search.md" suffix(,)
    0}},
    {"", "docs/decisions/0003-records-open-and-close-seasons.md", (const char[]){
#embed "../../../docs/decisions/0003-records-open-and-close-seasons.md" suffix(,)
    0}},
    {"", "docs/decisions/0004-chunks-are-never-overwritten.md", (const char[]){
#embed "../../../docs/decisions/0004-chunks-are-never-overwritten.md" suffix(,)
    0}},
    {"", "docs/decisions/0005-content-hash-as-a-sum.md", (const char[]){
#embed "../../../docs/decisions/0005-content-hash-as-a-sum.md" suffix(,)
    0}},
    {"", "docs/decisions/0006-json-by-hand.md", (const char[]){
#embed "../../../docs/decisions/0006-json-by-hand.md" suffix(,)
    0}},
    {"", "docs/decisions/0007-refused-definition-changes.md", (const char[]){
#embed "../../../docs/decisions/0007-refused-definition-changes.md" suffix(,)
    0}},
    {"", "docs/decisions/0008-remembered-requests.md", (const char[]){
#embed "../../../docs/decisions/0008-remembered-requests.md" suffix(,)
    0}},
    {"", "docs/decisions/0009-work-is-called-not-awaited.md", (const char[]){
#embed "../../../docs/decisions/0009-work-is-called-not-awaited.md" suffix(,)
    0}},
    {"", "docs/decisions/0010-what-a-command-does-not-pay-for.md", (const char[]){
#embed "../../../docs/decisions/0010-what-a-command-does-not-pay-for.md" suffix(,)
    0}},
    {"", "docs/decisions/0011-fair-queues.md", (const char[]){
#embed "../../../docs/decisions/0011-fair-queues.md" suffix(,)
    0}},
    {"", "docs/decisions/0012-one-sql-for-two-databases.md", (const char[]){
#embed "../../../docs/decisions/0012-one-sql-for-two-databases.md" suffix(,)
    0}},
    {"", "docs/decisions/0013-placement.md", (const char[]){
#embed "../../../docs/decisions/0013-placement.md" suffix(,)
    0}},
    {"", "docs/decisions/0014-jetstream-log.md", (const char[]){
#embed "../../../docs/decisions/0014-jetstream-log.md" suffix(,)
    0}},
    {"", "docs/decisions/0015-routing.md", (const char[]){
#embed "../../../docs/decisions/0015-routing.md" suffix(,)
    0}},
    {"", "docs/decisions/0016-ownership.md", (const char[]){
#embed "../../../docs/decisions/0016-ownership.md" suffix(,)
    0}},
    {"", "docs/decisions/0017-checkpoints-between-nodes.md", (const char[]){
#embed "../../../docs/decisions/0017-checkpoints-between-nodes.md" suffix(,)
    0}},
    {"", "docs/decisions/0018-orders-of-operators.md", (const char[]){
#embed "../../../docs/decisions/0018-orders-of-operators.md" suffix(,)
    0}},
    {"", "docs/decisions/0019-backups.md", (const char[]){
#embed "../../../docs/decisions/0019-backups.md" suffix(,)
    0}},
    {"", "docs/decisions/0020-regions.md", (const char[]){
#embed "../../../docs/decisions/0020-regions.md" suffix(,)
    0}},
    {"", "docs/decisions/0021-times-decide.md", (const char[]){
#embed "../../../docs/decisions/0021-times-decide.md" suffix(,)
    0}},
    {"", "docs/decisions/0022-removed-from-sealed-seasons.md", (const char[]){
#embed "../../../docs/decisions/0022-removed-from-sealed-seasons.md" suffix(,)
    0}},
    {"", "docs/decisions/0025-documentation-in-the-program.md", (const char[]){
#embed "../../../docs/decisions/0025-documentation-in-the-program.md" suffix(,)
    0}},
    {"", "docs/decisions/0026-one-primary-for-each-client.md", (const char[]){
#embed "../../../docs/decisions/0026-one-primary-for-each-client.md" suffix(,)
    0}},
    {"", "docs/decisions/0027-small-leaderboards-rest.md", (const char[]){
#embed "../../../docs/decisions/0027-small-leaderboards-rest.md" suffix(,)
    0}},
    {"", "docs/decisions/0028-a-full-disk.md", (const char[]){
#embed "../../../docs/decisions/0028-a-full-disk.md" suffix(,)
    0}},
    {"", "docs/decisions/0029-c-libraries.md", (const char[]){
#embed "../../../docs/decisions/0029-c-libraries.md" suffix(,)
    0}},
    {"", "docs/decisions/0030-plain-requests.md", (const char[]){
#embed "../../../docs/decisions/0030-plain-requests.md" suffix(,)
    0}},
    {"", "docs/decisions/0031-sockets-on-a-ring.md", (const char[]){
#embed "../../../docs/decisions/0031-sockets-on-a-ring.md" suffix(,)
    0}},
    {"", "docs/decisions/0032-events-are-made-of-records.md", (const char[]){
#embed "../../../docs/decisions/0032-events-are-made-of-records.md" suffix(,)
    0}},
    {"", "docs/decisions/0033-hidden-members-stay-in-the-tree.md", (const char[]){
#embed "../../../docs/decisions/0033-hidden-members-stay-in-the-tree.md" suffix(,)
    0}},
    {"", "docs/decisions/0034-each-shard-knows-whom-a-project-hides.md", (const char[]){
#embed "../../../docs/decisions/0034-each-shard-knows-whom-a-project-hides.md" suffix(,)
    0}},
    {"", "docs/decisions/0035-snapshots-are-sealed-copies.md", (const char[]){
#embed "../../../docs/decisions/0035-snapshots-are-sealed-copies.md" suffix(,)
    0}},
    {"", "docs/decisions/0036-pages-are-typed-text.md", (const char[]){
#embed "../../../docs/decisions/0036-pages-are-typed-text.md" suffix(,)
    0}},
    {"", "docs/decisions/0037-watchers-get-whole-pages.md", (const char[]){
#embed "../../../docs/decisions/0037-watchers-get-whole-pages.md" suffix(,)
    0}},
    {"", "docs/decisions/0038-webhooks-read-the-history.md", (const char[]){
#embed "../../../docs/decisions/0038-webhooks-read-the-history.md" suffix(,)
    0}},
    {"", "docs/decisions/0039-replays-fill-a-draft.md", (const char[]){
#embed "../../../docs/decisions/0039-replays-fill-a-draft.md" suffix(,)
    0}},
    {"", "docs/decisions/0040-players-are-counted-as-they-come.md", (const char[]){
#embed "../../../docs/decisions/0040-players-are-counted-as-they-come.md" suffix(,)
    0}},
    {"", "docs/decisions/0041-meters-are-read.md", (const char[]){
#embed "../../../docs/decisions/0041-meters-are-read.md" suffix(,)
    0}},
    {"", "docs/decisions/0042-telemetry.md", (const char[]){
#embed "../../../docs/decisions/0042-telemetry.md" suffix(,)
    0}},
    {"", "docs/decisions/0043-leaderboards-move-through-the-log.md", (const char[]){
#embed "../../../docs/decisions/0043-leaderboards-move-through-the-log.md" suffix(,)
    0}},
    {"", "docs/decisions/0044-followers-ask-for-the-tail.md", (const char[]){
#embed "../../../docs/decisions/0044-followers-ask-for-the-tail.md" suffix(,)
    0}},
    {"", "docs/decisions/0045-notes-beside-entries.md", (const char[]){
#embed "../../../docs/decisions/0045-notes-beside-entries.md" suffix(,)
    0}},
    {"", "docs/decisions/0046-atomic-submissions.md", (const char[]){
#embed "../../../docs/decisions/0046-atomic-submissions.md" suffix(,)
    0}},
    {"", "docs/gossip/detection.csv", (const char[]){
#embed "../../../docs/gossip/detection.csv" suffix(,)
    0}},
    {"", "docs/gossip/detection.svg", (const char[]){
#embed "../../../docs/gossip/detection.svg" suffix(,)
    0}},
    {"", "docs/gossip/loss-10.svg", (const char[]){
#embed "../../../docs/gossip/loss-10.svg" suffix(,)
    0}},
    {"", "docs/gossip/loss-100.svg", (const char[]){
#embed "../../../docs/gossip/loss-100.svg" suffix(,)
    0}},
    {"", "docs/gossip/loss.csv", (const char[]){
#embed "../../../docs/gossip/loss.csv" suffix(,)
    0}},
    {"", "docs/gossip/pauses-10.svg", (const char[]){
#embed "../../../docs/gossip/pauses-10.svg" suffix(,)
    0}},
    {"", "docs/gossip/pauses-100.svg", (const char[]){
#embed "../../../docs/gossip/pauses-100.svg" suffix(,)
    0}},
    {"", "docs/gossip/pauses.csv", (const char[]){
#embed "../../../docs/gossip/pauses.csv" suffix(,)
    0}},
    {"", "docs/gossip/traffic.csv", (const char[]){
#embed "../../../docs/gossip/traffic.csv" suffix(,)
    0}},
    {"", "docs/gossip/large.csv", (const char[]){
#embed "../../../docs/gossip/large.csv" suffix(,)
    0}},
    {"", "docs/gossip/traffic.svg", (const char[]){
#embed "../../../docs/gossip/traffic.svg" suffix(,)
    0}},
    {"", "cluster/README.md", (const char[]){
#embed "../../../cluster/README.md" suffix(,)
    0}},
    {"", "cluster/regions.yaml", (const char[]){
#embed "../../../cluster/regions.yaml" suffix(,)
    0}},
    {"", "cluster/faults/README.md", (const char[]){
#embed "../../../cluster/faults/README.md" suffix(,)
    0}},
    {"", "docs/decisions/0047-values-lie-on-shelves.md", (const char[]){
#embed "../../../docs/decisions/0047-values-lie-on-shelves.md" suffix(,)
    0}},
    {"", "docs/decisions/0048-one-place-by-name.md", (const char[]){
#embed "../../../docs/decisions/0048-one-place-by-name.md" suffix(,)
    0}},
    {"", "docs/decisions/0049-the-log-has-recipes.md", (const char[]){
#embed "../../../docs/decisions/0049-the-log-has-recipes.md" suffix(,)
    0}},
    {"", "docs/decisions/0050-crossings.md", (const char[]){
#embed "../../../docs/decisions/0050-crossings.md" suffix(,)
    0}},
    {"", "docs/decisions/0051-tests-run-the-optimised-build.md", (const char[]){
#embed "../../../docs/decisions/0051-tests-run-the-optimised-build.md" suffix(,)
    0}},
    {"", "cluster/jetstream/server.conf", (const char[]){
#embed "../../../cluster/jetstream/server.conf" suffix(,)
    0}},
    {"", "deploy/README.md", (const char[]){
#embed "../../../deploy/README.md" suffix(,)
    0}},
    {"", "deploy/systemd/laurel.service", (const char[]){
#embed "../../../deploy/systemd/laurel.service" suffix(,)
    0}},
    {"", "loadtest/README.md", (const char[]){
#embed "../../../loadtest/README.md" suffix(,)
    0}},
};

size_t embedded_document_count(void) { return sizeof documents / sizeof documents[0]; }

const embedded_document *embedded_document_at(size_t index) { return &documents[index]; }

const char *embedded_script(void) {
    static const char script[] = {
#embed "examples.js" suffix(,)
    0};
    return script;
}

const char *embedded_style(void) {
    static const char style[] = {
#embed "manual.css" suffix(,)
    0};
    return style;
}
