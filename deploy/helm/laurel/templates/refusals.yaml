{{- /* Values that can't work, or that would lose data. */}}
{{- $name := include "laurel.name" . }}
{{- $config := .Values.config }}

{{- if .Values.cluster.enabled }}
  {{- if not .Values.postgres.secret }}{{ fail "A cluster needs postgres.secret." }}{{ end }}
  {{- if ne .Values.nats.embedded (empty .Values.nats.url) }}{{ fail "A cluster needs either nats.url or nats.embedded." }}{{ end }}
{{- else if or (gt (int .Values.replicas) 1) .Values.gateways.enabled .Values.nats.embedded .Values.nats.url }}
  {{- fail "Several replicas, gateways and nats need cluster.enabled: without it each pod has leaderboards of its own." }}
{{- end }}

{{- range include "laurel.variables" . | fromYamlArray }}
  {{- $key := trimPrefix "LAUREL_" .name | lower | replace "_" "-" }}
  {{- if and (hasKey $config $key) (ne $key "admin") }}{{ fail (printf "config.%s is set by the chart: see its values." $key) }}{{ end }}
{{- end }}

{{- range keys $config }}
  {{- if not (contains (printf "\n### `%s`\n" .) ($.Files.Get "files/configuration.txt")) }}
    {{- fail (printf "config.%s isn't a setting of Laurel %s: `laureld settings` lists them." . $.Chart.AppVersion) }}
  {{- end }}
{{- end }}

{{- if and .Values.dashboard.host .Values.ingress.enabled }}
  {{- if eq .Values.dashboard.host .Values.ingress.host }}{{ fail "dashboard.host must differ from ingress.host." }}{{ end }}
  {{- if not (hasKey $config "trusted-proxies") }}
    {{- fail "dashboard.host needs config.trusted-proxies: without it all visitors share one limit on failed sign-ins." }}
  {{- end }}
{{- end }}

{{- /* An existing release must stay upgradable. There, `laurel doctor` reports the refused players. */}}
{{- if and .Release.IsInstall .Values.ingress.enabled .Values.ingress.host (not (hasKey $config "trusted-proxies")) }}
  {{- fail "An Ingress needs config.trusted-proxies, the addresses of its controller: without it all players share one limit on sign-ins." }}
{{- end }}

{{- with .Values.backup }}
  {{- if and .restoreAt (not .restoreFrom) }}{{ fail "backup.restoreAt needs backup.restoreFrom." }}{{ end }}
  {{- range compact (list .location .restoreFrom) }}
    {{- if not (or (hasPrefix "s3://" .) (and $.Values.backup.claim (hasPrefix "/var/backups/laurel/" (print . "/")))) }}
      {{- fail (printf "The backup location %s must be s3://bucket/path, or in /var/backups/laurel with backup.claim." .) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- if .Values.nats.embedded }}
  {{- $streams := mul (dig "cluster-log-groups" 3 $config) (dig "cluster-log-bytes" 8589934592 $config) }}
  {{- $least := mul 2 (add 1073741824 $streams (dig "cluster-events-bytes" 0 $config)) }}
  {{- if lt (include "laurel.bytes" .Values.nats.storage.size | int64) $least }}
    {{- fail (printf "nats.storage.size must be at least %dGi: twice the size of all streams, and 2Gi." (div $least 1073741824)) }}
  {{- end }}
{{- end }}

{{- range $set, $storage := dict $name .Values.storage (print $name "-nats") .Values.nats.storage }}
  {{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace $set }}
    {{- $size := (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}
    {{- if ne (include "laurel.bytes" $size) (include "laurel.bytes" $storage.size) }}
      {{- $how := printf "Grow each claim data-%s-N, run `kubectl delete statefulset %s --cascade=orphan`, and upgrade again." $set $set }}
      {{- fail (printf "The volumes of %s have %s, and Kubernetes doesn't let a chart change that. %s" $set $size $how) }}
    {{- end }}
    {{- if eq (dig "annotations" "laurel/cluster" "" .metadata) (not $.Values.cluster.enabled | toString) }}
      {{- fail "cluster.enabled can't change: the data is in another log. Move it to a new release with `laurel backups migrate`." }}
    {{- end }}
  {{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
  {{- $old := dig "data" "laurel.yaml" "" (lookup "v1" "ConfigMap" $.Release.Namespace $name) | fromYaml }}
  {{- $new := get (include "laurel.object" (list $ "config" "") | fromYaml).data "laurel.yaml" | fromYaml }}
  {{- $oldPod := toJson .spec.template }}
  {{- $newPod := include "laurel.object" (list $ "nodes" "") }}
  {{- $hadPostgres := or (contains "LAUREL_CONTROL" $oldPod) (hasPrefix "postgres" (get $old "control")) }}
  {{- if ne $hadPostgres (or (contains "LAUREL_CONTROL" $newPod) (hasPrefix "postgres" (get $new "control"))) }}
    {{- fail "postgres.secret can't be added or removed: tenants and API keys would stay behind. Restore a backup into a new release." }}
  {{- end }}
  {{- $fixed := dict "shards" 256 "cluster-log-groups" 3 "cluster" "off" }}
  {{- /* A restored release has the shard count of its backup. */}}
  {{- if and (contains "LAUREL_RESTORE_FROM" $oldPod) (not $old.shards) }}{{ $_ := unset $fixed "shards" }}{{ end }}
  {{- range $key, $default := $fixed }}
    {{- $value := dig $key $default $old | toString }}
    {{- if and $old (ne $value (dig $key $default $new | toString)) }}
      {{- fail (printf "config.%s must stay %s: it is fixed at the first start." $key $value) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "laurel.bytes" }}{{ mul (regexFind "^[0-9]+" .) 1073741824 (ternary 1024 1 (hasSuffix "Ti" .)) }}{{ end }}
