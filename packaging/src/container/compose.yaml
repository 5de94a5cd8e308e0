# Three servers with TLS, from the image of the Containerfile beside this file.
#   docker compose up -d --wait
#   docker compose exec awa-1 awa status
name: awa

x-hardened: &hardened
  image: awa
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-server: &server
  <<: *hardened
  restart: unless-stopped
  stop_grace_period: 30s
  depends_on:
    keys:
      condition: service_completed_successfully

x-cluster: &cluster
  AWA_BOOTSTRAP: seeds
  AWA_JOIN: awa-1:7800,awa-2:7800,awa-3:7800

services:
  # Creates the cluster's keys once. The variables of each server override the node.properties that it writes.
  keys:
    <<: *hardened
    command: [init, --cluster, demo, --no-start]
    network_mode: none
    healthcheck:
      disable: true
    volumes: ["settings:/etc/awa"]

  awa-1:
    <<: *server
    environment:
      <<: *cluster
      AWA_NODE_NAME: awa-1
      AWA_NODE_HOST: awa-1
    volumes: ["settings:/etc/awa", "data-1:/var/lib/awa", "backups-1:/var/backups/awa"]

  awa-2:
    <<: *server
    environment:
      <<: *cluster
      AWA_NODE_NAME: awa-2
      AWA_NODE_HOST: awa-2
    volumes: ["settings:/etc/awa", "data-2:/var/lib/awa", "backups-2:/var/backups/awa"]

  awa-3:
    <<: *server
    environment:
      <<: *cluster
      AWA_NODE_NAME: awa-3
      AWA_NODE_HOST: awa-3
    volumes: ["settings:/etc/awa", "data-3:/var/lib/awa", "backups-3:/var/backups/awa"]

volumes:
  settings:
  data-1:
  data-2:
  data-3:
  backups-1:
  backups-2:
  backups-3:
