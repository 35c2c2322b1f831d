{{- $voters := include "quorate.voters" . | fromJson }}
{{- $ids := list }}
{{- $replicas := dict }}
{{- range $pool := include "quorate.pools" . | fromJson }}
  {{- if $pool.replicas }}{{ $_ := set $replicas $pool.name (int $pool.replicas) }}{{ end }}
  {{- if or (eq $pool.key "brokers") (eq $pool.key $voters.key) }}
    {{- range include "quorate.leftOut" (list $ $pool) | fromJsonArray }}{{ $ids = append $ids (add $pool.firstId .) }}{{ end }}
  {{- end }}
{{- end }}
{{- if $ids }}
# Fails the upgrade, before it changes anything, while a node that it would drop has replicas or a vote.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-scale-down
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      {{- /* The policy of the former revision is still in force. That of 0.9.0 knows only the label of clients. */}}
      labels: {{ include "quorate.commandLabels" . | fromJson | merge (dict "quorate-client" "true") | toJson }}
    spec:
      {{- include "quorate.commandPod" (list $ (concat (list "kubernetes" "check-scale-down") $ids)) | nindent 6 }}
{{- end }}
{{- if and .Values.clusterObjects (not .Values.existing.adopt) (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
{{- $global := include "quorate.globalName" . }}
---
# Refuses every other way to fewer pods, such as `kubectl scale` and `helm rollback`. Stopping all of them is allowed.
# The annotation names a generation of the StatefulSet, so it allows one change only.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $global }}
  labels: {{ toJson $voters.labels }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: { kubernetes.io/metadata.name: {{ quote .Release.Namespace }} }
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets, statefulsets/scale]
        resourceNames: {{ keys $replicas | sortAlpha | toJson }}
  variables:
    # After a stop of all pods, only the chart knows how many there were.
    - name: before
      expression: >-
        oldObject.spec.?replicas.orValue(0) > 0 ? oldObject.spec.replicas : {{ toJson $replicas }}[request.name]
  validations:
    - expression: >-
        object.spec.?replicas.orValue(0) == 0 ||
        object.spec.replicas >= variables.before ||
        object.metadata.?annotations[?'quorate/scale-down-checked'].orValue('') == string(oldObject.metadata.?generation.orValue(-1))
      message: >-
        fewer pods could drop replicas or voters. After a stop, start as many as before. To shrink, run
        `quorate cluster remove-node` for the last nodes, and then
        `helm upgrade` with fewer replicas. docs/kubernetes.md also has the way without Helm
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $global }}
  labels: {{ toJson $voters.labels }}
spec:
  policyName: {{ $global }}
  validationActions: [Deny]
{{- end }}
