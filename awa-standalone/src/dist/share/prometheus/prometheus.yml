# Scrape every node: each reports the whole cluster as it observes it. For a node that listens on loopback, remove scheme, tls_config
# and basic_auth.
rule_files:
  - awa-alerts.yml
scrape_configs:
  - job_name: awa
    scrape_interval: 15s
    honor_labels: true
    scheme: https
    tls_config:
      ca_file: awa.pem
    basic_auth:
      username: prometheus
      password_file: awa.password
    static_configs:
      - targets: ['10.0.0.1:7880', '10.0.0.2:7880', '10.0.0.3:7880']
        labels:
          expected_cluster: orders # the name of your cluster
