lowercaseOutputName: true
includeObjectNames: ['kafka.controller:*', 'kafka.server:type=raft-metrics']
rules:
  - pattern: 'kafka.controller<type=(\w+), name=(\w+)PerSec><>Count'
    name: kafka_controller_$1_$2_total
    type: COUNTER
  - pattern: 'kafka.controller<type=(\w+), name=(\w+)><>Value'
    name: kafka_controller_$1_$2
    type: GAUGE
  - pattern: 'kafka.server<type=raft-metrics><>current-state: (.+)'
    name: raft_state
    value: 1
    labels: { state: $1 }
