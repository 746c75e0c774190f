{{/* Short enough for the suffixes of pods and their revisions. */}}
{{- define "laurel.name" -}}
{{ ternary .Release.Name (print .Release.Name "-laurel") (contains "laurel" .Release.Name) | trunc 40 | trimSuffix "-" }}
{{- end }}

{{/* The labels that never change. Takes the root and a component; without one they match nodes and gateways. */}}
{{- define "laurel.selector" -}}
{{- $component := last . }}
{{- $name := ternary (print "laurel-" $component) "laurel" (has $component (list "nats" "test")) }}
{{- $labels := dict "app.kubernetes.io/name" $name "app.kubernetes.io/instance" (first .).Release.Name }}
{{- if $component }}{{ $_ := set $labels "app.kubernetes.io/component" $component }}{{ end }}
{{- toJson $labels }}
{{- end }}

{{/* Writes the object that "laurel.NAME" defines, with the changes of `objects.NAME`. Takes the root, NAME, and a suffix for its name. */}}
{{- define "laurel.object" }}
{{- $root := first . }}
{{- $name := index . 1 }}
{{- $object := include (print "laurel." $name) $root | fromYaml }}
{{- with $object.Error }}{{ fail (print $name ": " .) }}{{ end }}
{{- $labels := include "laurel.selector" (list $root "") | fromJson }}
{{- $_ := set $labels "app.kubernetes.io/version" $root.Chart.AppVersion }}
{{- $metadata := dict "name" (print (include "laurel.name" $root) (last .)) "namespace" $root.Release.Namespace "labels" $labels }}
{{- include "laurel.merge" (list $object (dict "metadata" $metadata)) }}
{{- $changes := get $root.Values.objects $name | default dict }}
{{- include "laurel.merge" (list $object ($changes.merge | default dict | deepCopy)) }}
{{- range $changes.patch }}
  {{- include "laurel.patch" (dict "value" $object "steps" (splitList "/" .path | rest) "change" . "name" $name) }}
{{- end }}
{{- /* Otherwise Kubernetes replaces each client's address with a machine's, and all players share their limits. */}}
{{- if and (eq $name "service") (has (dig "spec" "type" "" $object) (list "LoadBalancer" "NodePort")) (not $object.spec.externalTrafficPolicy) }}
  {{- $_ := set $object.spec "externalTrafficPolicy" "Local" }}
{{- end }}
---
{{ toYaml $object }}
{{ end }}

{{/* Merges the second map into the first, as in RFC 7386. */}}
{{- define "laurel.merge" }}
{{- $target := first . }}
{{- range $key, $value := last . }}
  {{- if kindIs "invalid" $value }}
    {{- $_ := unset $target $key }}
  {{- else if and (kindIs "map" $value) (kindIs "map" (get $target $key)) }}
    {{- include "laurel.merge" (list (get $target $key) $value) }}
  {{- else }}
    {{- $_ := set $target $key $value }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Applies `change` at `steps` below `value`, as in RFC 6902. Templates return only text, so the result replaces `value`. */}}
{{- define "laurel.patch" }}
{{- $step := first .steps | replace "~1" "/" | replace "~0" "~" }}
{{- $op := ternary .change.op "descend" (eq (len .steps) 1) }}
{{- $isList := kindIs "slice" .value }}
{{- $exists := and (kindIs "map" .value) (or (eq $op "add") (hasKey .value $step)) }}
{{- if and $isList (regexMatch "^([0-9]+|-)$" $step) }}
  {{- $step = ternary (len .value) (atoi $step) (eq $step "-") }}
  {{- $exists = lt $step (add (len .value) (ternary 1 0 (eq $op "add"))) }}
{{- end }}
{{- if not $exists }}{{ fail (printf "objects.%s.patch: there is no %s" .name .change.path) }}{{ end }}
{{- $inner := dict "value" .change.value "steps" (rest .steps) "change" .change "name" .name }}
{{- if eq $op "descend" }}{{ include "laurel.patch" (set $inner "value" (index .value $step)) }}{{ end }}
{{- if $isList }}
  {{- $after := slice .value (add $step (ternary 0 1 (eq $op "add"))) }}
  {{- $_ := set . "value" (concat (slice .value 0 $step) (ternary list (list $inner.value) (eq $op "remove")) $after) }}
{{- else if eq $op "remove" }}
  {{- $_ := unset .value $step }}
{{- else }}
  {{- $_ := set .value $step $inner.value }}
{{- end }}
{{- end }}
