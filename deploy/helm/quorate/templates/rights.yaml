{{- $name := include "quorate.name" . }}
{{- $labels := (include "quorate.voters" . | fromJson).labels }}
{{- $sets := list }}
{{- $hasBrokers := false }}
{{- range include "quorate.pools" . | fromJson }}
  {{- if .replicas }}{{ $sets = append $sets .name }}{{ $hasBrokers = or $hasBrokers .hasBroker }}{{ end }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
  {{- with .Values.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
rules:
  # Pods take this lease in turn before they stop.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [{{ $name }}-stop]
    verbs: [get, create, update]
  # They do not wait if their whole StatefulSet stops.
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: {{ toJson $sets }}
    verbs: [get]
  {{- if .Values.outside.type }}
  - apiGroups: ['']
    resources: [services]
    verbs: [get]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }} }
{{- if and $hasBrokers (include "quorate.readsMachines" .) }}
{{- $global := include "quorate.globalName" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $global }}
  labels: {{ toJson $labels }}
rules:
  - { apiGroups: [''], resources: [nodes], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $global }}
  labels: {{ toJson $labels }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $global }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }
{{- end }}
