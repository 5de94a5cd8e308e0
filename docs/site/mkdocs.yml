# docs/site/build collects the pages first.
site_name: AWA
site_description: Leader election, jobs, failover and monitoring for Java services and servers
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
  - Tutorials:
      - tutorial-monitoring.md
      - tutorial-spring-boot.md
      - tutorial-servers.md
  - Tasks:
      - Plan:
          - forming.md
          - two-nodes.md
          - zones.md
          - migration.md
          - production.md
      - Applications:
          - embedding.md
          - commons-configuration.md
          - spring-boot.md
          - spring-boot-actuator.md
          - shedlock.md
          - Kubernetes: project/samples/kubernetes/README.md
          - local-development.md
          - testing.md
          - runtimes.md
      - Discovery and database:
          - discovery.md
          - dns-discovery.md
          - connection-pool.md
          - database-outages.md
          - database-backup.md
      - Jobs and coordination:
          - jobs.md
          - cron.md
          - job-operations.md
          - leadership.md
          - locks.md
          - key-value-store.md
          - health.md
      - Servers:
          - install.md
          - install-archive.md
          - container.md
          - uninstall.md
          - packages.md
          - virtual-ip.md
          - resources.md
          - fencing.md
          - split-brain.md
          - hooks.md
      - Monitor:
          - monitoring.md
          - monitoring-server.md
          - nagios.md
          - zabbix.md
          - receivers.md
          - alerts.md
          - services.md
          - service-restarts.md
          - service-actions.md
          - machines.md
          - replication.md
          - checks.md
          - sql-store.md
      - Operate:
          - security.md
          - recovery.md
          - patching.md
          - upgrading.md
  - Explanations:
      - concepts.md
      - faq.md
      - choosing.md
      - guarantees.md
  - Reference:
      - troubleshooting.md
      - configuration.md
      - commands.md
      - Java API: api/index.html
      - http.md
      - jmx.md
      - snmp.md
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
