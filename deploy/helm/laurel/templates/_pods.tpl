{{/* What the specs of all pods have. Takes the root and the component. */}}
{{- define "laurel.pod" -}}
{{- $root := first . -}}
serviceAccountName: {{ include "laurel.name" $root }}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: [{{ range . }}{name: {{ quote . }}}, {{ end }}]
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    {{- if and (eq $root.Values.zones "required") (ne (last .) "gateway") }}
    whenUnsatisfiable: DoNotSchedule
    # Zones without machines count as empty. Otherwise two pods would share a zone, and their volumes would keep them there.
    minDomains: 3
    {{- else }}
    whenUnsatisfiable: ScheduleAnyway
    {{- end }}
    labelSelector: {matchLabels: {{ include "laurel.selector" . }}}
  - topologyKey: kubernetes.io/hostname
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {matchLabels: {{ include "laurel.selector" . }}}
{{- end }}

{{- define "laurel.confined" -}}
{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{- define "laurel.image" -}}
{{ print .Values.image.repository ":" (.Values.image.tag | default .Chart.AppVersion) | quote }}
{{- end }}

{{/* A variable from a Secret. Takes its name, the Secret and the key. */}}
{{- define "laurel.fromSecret" -}}
{name: {{ first . }}, valueFrom: {secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ last . | quote }}}}}
{{- end }}

{{/* It can never change, so it has no labels. Takes the values of a storage. */}}
{{- define "laurel.claim" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ .size }}}}
  {{- with .class }}
  storageClassName: {{ quote . }}
  {{- end }}
{{- end }}

{{/* Not minAvailable, which would keep a machine with the only pod from being drained. Takes the root and the component. */}}
{{- define "laurel.budget" }}
apiVersion: policy/v1
kind: PodDisruptionBudget
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ include "laurel.selector" . }}}
{{- end }}
