# docs/site/build collects the pages first.
site_name: AWA
site_description: Cluster membership, health, jobs and leader election for Java services
docs_dir: ../../target/manual/pages
site_dir: ../../target/manual/html
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.sections]
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      primary: indigo
      toggle: {icon: material/weather-night, name: Use dark colors}
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      primary: blue
      toggle: {icon: material/weather-sunny, name: Use light colors}
extra_css: [manual.css]
plugins: [search]
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc: {permalink: true}
nav:
  - Home: index.md
  - Applications:
      - Get started:
          - embedding.md
          - monitoring.md
          - tutorial-monitoring.md
          - health.md
          - commons-configuration.md
      - Spring Boot:
          - spring-boot.md
          - tutorial-spring-boot.md
          - spring-boot-actuator.md
      - Jobs and coordination:
          - jobs.md
          - cron.md
          - job-operations.md
          - leadership.md
          - locks.md
          - key-value-store.md
      - Discovery and database:
          - discovery.md
          - dns-discovery.md
          - connection-pool.md
          - database-outages.md
          - database-backup.md
      - Develop and deploy:
          - local-development.md
          - testing.md
          - Kubernetes: project/samples/kubernetes/README.md
          - runtimes.md
      - Migrate:
          - migration.md
          - shedlock.md
  - Servers:
      - Install:
          - install.md
          - tutorial-servers.md
          - install-archive.md
          - container.md
      - Failover:
          - packages.md
          - virtual-ip.md
          - resources.md
          - fencing.md
          - split-brain.md
          - hooks.md
      - Other services:
          - services.md
          - service-restarts.md
          - service-actions.md
          - machines.md
          - replication.md
          - checks.md
      - Maintain:
          - patching.md
          - uninstall.md
  - Monitoring:
      - Monitoring systems:
          - nagios.md
          - zabbix.md
          - monitoring-server.md
      - Interfaces:
          - jmx.md
          - snmp.md
          - http.md
          - sql-store.md
      - Alerts and problems:
          - receivers.md
          - alerts.md
          - troubleshooting.md
  - Every cluster:
      - Understand:
          - concepts.md
          - faq.md
          - choosing.md
          - guarantees.md
      - Plan:
          - forming.md
          - two-nodes.md
          - zones.md
          - production.md
      - Operate:
          - security.md
          - recovery.md
          - upgrading.md
  - Reference:
      - configuration.md
      - commands.md
      - Java API: api/index.html
      - performance.md
      - glossary.md
      - Project:
          - project/CHANGELOG.md
          - project/SECURITY.md
          - project/CONTRIBUTING.md
          - development/long-tests.md
          - development/test-tags.md
          - development/simulators.md
          - development/releases.md
          - project/ARCHITECTURE.md
          - development/design.md
          - development/database-quorum.md
