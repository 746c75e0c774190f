{{- include "laurel.object" (list . "config" "") }}
{{- include "laurel.object" (list . "serviceAccount" "") }}
{{- if .Values.cluster.enabled }}{{ include "laurel.object" (list . "logCreation" "-log") }}{{ end }}

{{- define "laurel.config" }}
apiVersion: v1
kind: ConfigMap
data:
  laurel.yaml: {{ print (include "laurel.settings" .) "\n" | toJson }}
  # Pods of earlier charts need this key to restart during an upgrade.
  create-log: "false"
{{- end }}

{{- define "laurel.logCreation" }}
apiVersion: v1
kind: ConfigMap
# A hook, so that a rollback to the first revision doesn't let nodes replace a lost log with an empty one.
metadata: {annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: before-hook-creation}}
data:
  create-log: {{ and .Release.IsInstall .Values.cluster.createLog | quote }}
{{- end }}

{{- define "laurel.serviceAccount" }}
apiVersion: v1
kind: ServiceAccount
{{- end }}

{{- define "laurel.settings" }}
{{- $settings := include "laurel.defaults" . | fromYaml }}
{{- include "laurel.merge" (list $settings .Values.config) }}
{{- /* Helm reads `off` as false, and Laurel takes `off` wherever it takes `false`. */}}
{{- range $key, $value := $settings }}{{ if eq (toJson $value) "false" }}{{ $_ := set $settings $key "off" }}{{ end }}{{ end }}
{{- toYaml $settings }}
{{- end }}

{{- define "laurel.defaults" }}
{{- $name := include "laurel.name" . }}
shutdown-seconds: 60
{{- if and .Values.tls.secret .Values.redis.enabled }}
redis-tls: "on"
{{- end }}
{{- if .Values.ingress.enabled }}
public-url: {{ ternary "http" "https" (empty .Values.ingress.tlsSecret) }}://{{ .Values.ingress.host }}
{{- end }}
{{- with .Values.dashboard.host }}
dashboard-url: https://{{ . }}
dashboard-tls: {{ ternary "off" "on" (empty $.Values.tls.secret) | quote }}
{{- end }}
{{- if .Values.cluster.enabled }}
cluster: {{ trunc 32 $name }}
cluster-seeds: {{ $name }}-peers:7946
cluster-keys: /etc/laurel/cluster/gossip.keys
cluster-certificate: /etc/laurel/cluster/node.crt
cluster-certificate-key: /etc/laurel/cluster/node.key
cluster-authority: /etc/laurel/cluster/authority.crt
{{- if .Values.nats.embedded }}
cluster-log: [{{ range until 3 }}"{{ $name }}-nats-{{ . }}.{{ $name }}-nats:4222", {{ end }}]
{{- else }}
cluster-log: {{ replace "nats://" "" .Values.nats.url | quote }}
{{- end }}
{{- end }}
{{- end }}
