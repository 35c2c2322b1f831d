{{- $script := list }}
{{- range include "quorate.grants" . | fromJsonArray }}{{ $script = append $script (printf "until quorate %s; do sleep 2; done" .) }}{{ end }}
{{- if $script }}
{{- $pod := include "quorate.commandPod" (list $ (join "\n" $script)) }}
# Gives the brokers and Prometheus their permissions as soon as the quorum has a leader. It is no hook, because
# `helm install --wait` runs those only after the brokers are ready.
apiVersion: batch/v1
kind: Job
metadata:
  # Kubernetes cannot change the pod of a Job.
  name: {{ .Release.Name }}-grants-{{ sha256sum $pod | trunc 8 }}
  labels: {{ include "quorate.commandLabels" . }}
spec:
  template:
    metadata:
      labels: {{ include "quorate.commandLabels" . }}
    spec:
      {{- $pod | nindent 6 }}
{{- end }}
