# A cluster of 2 nodes, written by generate-compose.ts. To change it, run that again.
# Once it has data, another number of nodes does not change its voters: see docs/CLUSTERS.md.
#   docker compose up -d --build     starts it, with the code as it is now
#   docker compose logs -f node1     follows one node
#   docker compose down              stops it; with -v, it also deletes its data
# [lineup] Code in use: the reference solution.
# Project: raft-weekend-HASH

services:
  node1:
    image: raft-weekend-HASH
    build:
      context: ROOT
      dockerfile: packages/process/Dockerfile
      args:
        BASE: ${WEEKEND_BASE:-node:24-slim}
    command:
      - --id=node1
    env_file: .env
    environment:
      WEEKEND_DATA: /data
      WEEKEND_LISTEN: 0.0.0.0:7000
      WEEKEND_HTTP: 0.0.0.0:8080
      WEEKEND_PEERS: node1=10.77.0.2:7000,node2=10.77.0.3:7000
      WEEKEND_PROTOCOL: "@weekend/raft/deploy"
      WEEKEND_STAGES: '{"election":"/app/solutions/03-election/election.ts","log-replication":"/app/solutions/04-log-replication/log-replication.ts","kv-store":"/app/solutions/05-kv-store/kv-store.ts","snapshots":"/app/solutions/07-snapshots/snapshots.ts","membership":"/app/solutions/08-membership/membership.ts","gossip":"/app/solutions/09-gossip/gossip.ts","coordinates":"/app/solutions/10-coordinates/coordinates.ts"}'
      WEEKEND_STORE: /app/solutions/06-log-store/log-store.ts
      WEEKEND_TIMEOUT_FACTOR: "5"
      WEEKEND_API: "@weekend/api"
    networks:
      cluster:
        ipv4_address: 10.77.0.2
    ports:
      - 127.0.0.1:8080:8080
    volumes:
      - node1-data:/data
    healthcheck:
      test:
        - CMD
        - node
        - packages/process/src/healthcheck.ts
      interval: 30s
      timeout: 5s
      retries: 3
    restart: unless-stopped

  node2:
    image: raft-weekend-HASH
    pull_policy: never
    command:
      - --id=node2
    env_file: .env
    environment:
      WEEKEND_DATA: /data
      WEEKEND_LISTEN: 0.0.0.0:7000
      WEEKEND_HTTP: 0.0.0.0:8080
      WEEKEND_PEERS: node1=10.77.0.2:7000,node2=10.77.0.3:7000
      WEEKEND_PROTOCOL: "@weekend/raft/deploy"
      WEEKEND_STAGES: '{"election":"/app/solutions/03-election/election.ts","log-replication":"/app/solutions/04-log-replication/log-replication.ts","kv-store":"/app/solutions/05-kv-store/kv-store.ts","snapshots":"/app/solutions/07-snapshots/snapshots.ts","membership":"/app/solutions/08-membership/membership.ts","gossip":"/app/solutions/09-gossip/gossip.ts","coordinates":"/app/solutions/10-coordinates/coordinates.ts"}'
      WEEKEND_STORE: /app/solutions/06-log-store/log-store.ts
      WEEKEND_TIMEOUT_FACTOR: "5"
      WEEKEND_API: "@weekend/api"
    networks:
      cluster:
        ipv4_address: 10.77.0.3
    ports:
      - 127.0.0.1:8081:8080
    volumes:
      - node2-data:/data
    healthcheck:
      test:
        - CMD
        - node
        - packages/process/src/healthcheck.ts
      interval: 30s
      timeout: 5s
      retries: 3
    restart: unless-stopped

networks:
  cluster:
    driver: bridge
    ipam:
      config:
        - subnet: 10.77.0.0/24
          gateway: 10.77.0.1
          ip_range: 10.77.0.128/25

volumes:
  node1-data: {}
  node2-data: {}
