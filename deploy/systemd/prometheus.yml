# Scrapes the controllers of docs/production.md. install.sh fills in the names.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  # The alerts need "quorate" in the name of the job.
  - job_name: quorate
    scheme: https
    tls_config: {ca_file: ca.crt, cert_file: prometheus.crt, key_file: prometheus.key}
    static_configs:
      - targets: [@TARGETS@]
