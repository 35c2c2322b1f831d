# The usual alerts for Kafka's controllers.
groups:
  - name: kafka
    rules:
      - alert: OfflinePartitions
        expr: sum(kafka_controller_kafkacontroller_offlinepartitionscount) > 0
      - alert: ActiveControllers
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
      - alert: UncleanElections
        expr: sum(increase(kafka_controller_controllerstats_uncleanleaderelections_total[5m])) > 0
