# An example for Prometheus: scrapes the controllers of one cluster and loads the alerts beside this file.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # One job for each cluster, with "quorate" in its name: so the alerts and the dashboard tell clusters apart.
  - job_name: quorate
    # quorate.http.listener of each node, or the key `http` of each controller in cluster.yaml.
    static_configs:
      - targets: ['localhost:19291', 'localhost:19292', 'localhost:19293']
    # With mtls Prometheus needs a certificate of a principal in security.roles.readOnly:
    # scheme: https
    # tls_config:
    #   ca_file: certs/ca.crt
    #   cert_file: certs/prometheus.crt
    #   key_file: certs/prometheus.key
