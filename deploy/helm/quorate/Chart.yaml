apiVersion: v2
name: quorate
description: Apache Kafka brokers with Quorate's controllers
type: application
version: 0.9.0
appVersion: 0.9.0
# For minDomains and the retention policy of claims.
kubeVersion: '>=1.27.0-0'
