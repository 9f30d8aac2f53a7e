# A cluster of 3 nodes, written by generate-compose.ts. To change it, run that again.
# Once it has data, another number of nodes does not change its voters: see docs/OPERATIONS.md.
#   docker compose up --build --wait   starts it, with the code as it is now
#   docker compose logs -f node1       follows one node
#   docker compose down                stops it; with -v, it also deletes its data
# [lineup] Code in use: the reference solution (03, 04, 05, 06, 07, 08, 09, 10).
# Project: raft-weekend-0123abcd
# Folder: "FOLDER"

x-node: &node # All nodes share these settings. "<<: *node" copies them.
  image: raft-weekend-4567cdef
  env_file: .env
  environment:
    WEEKEND_DATA: /data
    WEEKEND_LISTEN: 0.0.0.0:7000
    WEEKEND_HTTP: 0.0.0.0:8080
    WEEKEND_PEERS: node1=10.78.0.2:7000,node2=10.78.0.3:7000,node3=10.78.0.4:7000
    WEEKEND_PROTOCOL: "@weekend/raft/deploy"
    WEEKEND_STAGES: |-
      {
        "election": "/app/solutions/03-election/election.ts",
        "log-replication": "/app/solutions/04-log-replication/log-replication.ts",
        "kv-store": "/app/solutions/05-kv-store/kv-store.ts",
        "snapshots": "/app/solutions/07-snapshots/snapshots.ts",
        "membership": "/app/solutions/08-membership/membership.ts",
        "gossip": "/app/solutions/09-gossip/gossip.ts",
        "coordinates": "/app/solutions/10-coordinates/coordinates.ts"
      }
    WEEKEND_STORE: /app/solutions/06-log-store/log-store.ts
    WEEKEND_VOTERS: node1
    WEEKEND_TIMEOUT_FACTOR: "7"
    WEEKEND_API: "@weekend/api"
  healthcheck:
    # Each check first waits for 30 s. After a start, it waits only until the node knows a leader.
    test: ["CMD", "node", "packages/process/src/healthcheck.ts", "127.0.0.1:8080", "30"]
    interval: 2s
    timeout: 45s
    retries: 3
  restart: unless-stopped

services:
  node1:
    <<: *node
    command: ["--id=node1"]
    networks: { cluster: { ipv4_address: "10.78.0.2" } }
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["node1-data:/data"]
    build:
      context: .
      dockerfile: packages/process/Dockerfile
      args:
        BASE: ${WEEKEND_BASE:-node:24-slim}

  node2:
    <<: *node
    command: ["--id=node2"]
    networks: { cluster: { ipv4_address: "10.78.0.3" } }
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node2-data:/data"]
    pull_policy: never

  node3:
    <<: *node
    command: ["--id=node3"]
    networks: { cluster: { ipv4_address: "10.78.0.4" } }
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node3-data:/data"]
    pull_policy: never

networks:
  cluster:
    driver: bridge
    ipam:
      config:
        - subnet: 10.78.0.0/24
          gateway: 10.78.0.1
          ip_range: 10.78.0.128/25

volumes:
  node1-data: {}
  node2-data: {}
  node3-data: {}
