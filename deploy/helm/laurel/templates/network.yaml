{{- include "laurel.object" (list . "service" "") }}
{{- include "laurel.object" (list . "peers" "-peers") }}
{{- if .Values.ingress.enabled }}{{ include "laurel.object" (list . "ingress" "") }}{{ end }}
{{- if .Values.networkPolicy.enabled }}{{ include "laurel.object" (list . "networkPolicy" "") }}{{ end }}

{{- define "laurel.service" }}
apiVersion: v1
kind: Service
spec:
  selector: {{ include "laurel.selector" (list . (ternary "gateway" "node" .Values.gateways.enabled)) }}
  ports:
    - {name: http, port: 8080, targetPort: http, appProtocol: {{ ternary "http" "https" (empty .Values.tls.secret) }}}
    {{- if .Values.redis.enabled }}
    - {name: redis, port: 6379, targetPort: redis}
    {{- end }}
    {{- if .Values.dashboard.host }}
    - {name: dashboard, port: 8082, targetPort: dashboard, appProtocol: {{ ternary "http" "https" (empty .Values.tls.secret) }}}
    {{- end }}
{{- end }}

{{- define "laurel.peers" }}
apiVersion: v1
kind: Service
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ include "laurel.selector" (list . "node") }}
  ports: [{name: gossip, port: 7946, protocol: UDP}]
{{- end }}

{{- define "laurel.ingress" }}
{{- $host := required "ingress.host is missing" .Values.ingress.host | quote }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  # The default of ingress-nginx, 1m, is too small for attachments and imports.
  annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 4m}
spec:
  {{- with .Values.ingress.class }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- $dashboardSecret := and .Values.dashboard.host (or .Values.dashboard.tlsSecret .Values.ingress.tlsSecret) }}
  {{- if or .Values.ingress.tlsSecret $dashboardSecret }}
  tls:
    {{- with .Values.ingress.tlsSecret }}
    - {hosts: [{{ $host }}], secretName: {{ quote . }}}
    {{- end }}
    {{- with $dashboardSecret }}
    - {hosts: [{{ quote $.Values.dashboard.host }}], secretName: {{ quote . }}}
    {{- end }}
  {{- end }}
  rules:
    - host: {{ $host }}
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: {{ include "laurel.name" . }}, port: {name: http}}}}]}
    {{- with .Values.dashboard.host }}
    - host: {{ quote . }}
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: {{ include "laurel.name" $ }}, port: {name: dashboard}}}}]}
    {{- end }}
{{- end }}

{{- define "laurel.networkPolicy" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
spec:
  podSelector: {matchLabels: {{ include "laurel.selector" (list . "") }}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}, {port: 6379}{{ if .Values.dashboard.host }}, {port: 8082}{{ end }}]
      from: {{ toJson .Values.networkPolicy.clients }}
    - ports: [{port: 9464}]
      from: {{ toJson .Values.networkPolicy.monitors }}
    - ports: [{port: 7946, protocol: UDP}, {port: 7947}, {port: 8080}]
      from: [{podSelector: {matchLabels: {app.kubernetes.io/instance: {{ quote .Release.Name }}}}}]
{{- end }}
