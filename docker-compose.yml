# The whole grid on one machine with Docker: docker compose up --wait
# What runs, how to reach it, what to set and what a failover costs: docs/operations/containers.md
# Every image named throughline/… is built here. Without "pull_policy: never", Compose would first ask Docker Hub for that name.
name: throughline

x-service: &service
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp]
  # The name of a container that is gone has no answer, and whoever asks for it stands still for the time-out: 10 s as the
  # system has it, which a standby's promotion would wait for.
  dns_opt: ["timeout:1", "attempts:1"]
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

x-check: &check
  interval: 5s
  timeout: 5s
  retries: 6
  start_period: 60s

x-build: &build
  context: docker
  args: &build-args
    BASE_IMAGE: ${BASE_IMAGE:-debian:13.6-slim}

x-grid-build: &grid-build
  context: .
  dockerfile: docker/grid/Dockerfile
  args:
    <<: *build-args
    JARS: ${JARS:-compiled}

x-etcd: &etcd
  <<: *service
  image: throughline/etcd
  pull_policy: never
  env_file: config/etcd/etcd.env
  networks: [consensus]
  healthcheck:
    <<: *check
    test: [CMD, health, "2379", /health]
  stop_grace_period: 15s
  deploy: {resources: {limits: {cpus: "1", memory: 256m, pids: 256}}}

x-postgres: &postgres
  <<: *service
  image: throughline/patroni
  pull_policy: never
  networks: [shards, consensus]
  # Patroni starts and reaps PostgreSQL. Its sockets and its password file are in memory.
  tmpfs:
    - /tmp
    - /run/postgresql:uid=902,gid=902,mode=0755
    - /run/patroni:uid=902,gid=902,mode=0700
  shm_size: 256m
  depends_on:
    secrets: {condition: service_completed_successfully}
    etcd-1: {condition: service_healthy}
    etcd-2: {condition: service_healthy}
    etcd-3: {condition: service_healthy}
  # PostgreSQL runs, as primary or as standby: what is still being cloned is not ready.
  healthcheck:
    <<: *check
    test: [CMD, health, "8008", /readiness]
    start_period: 120s
  # A primary hands over before it stops.
  stop_grace_period: 60s
  deploy: {resources: {limits: {cpus: "2", memory: 1g, pids: 512}}}

# Each shard's primary archives its WAL and takes backups (docs/operations/backup.md).
x-backups: &backups
  BACKUPS: ${BACKUPS:-on}
  BACKUP_HOURS: ${BACKUP_HOURS:-24}
  BACKUPS_KEPT: ${BACKUPS_KEPT:-4}
  BOOTSTRAP_TIMELINE: ${BOOTSTRAP_TIMELINE:-}

x-shard-1: &shard-1 {<<: *backups, PATRONI_SCOPE: shard-1}
x-shard-2: &shard-2 {<<: *backups, PATRONI_SCOPE: shard-2}

services:
  # Makes the passwords and the shards' certificate on first use and ends. Its image gives the volumes their owner, so no other copies into them (nocopy).
  # A password by its name: docker compose run --rm secrets grafana
  secrets:
    <<: *service
    image: throughline/secrets
    pull_policy: never
    build: {<<: *build, target: secrets}
    restart: "no"
    network_mode: none
    environment:
      SHARD_HOSTS: shard-1-a shard-1-b shard-1-c shard-2-a shard-2-b shard-2-c shard-3-a shard-3-b shard-3-c shard-4-a shard-4-b shard-4-c
    volumes:
      - secrets-shards:/secrets/shards
      - secrets-owner:/secrets/owner
      - secrets-grid:/secrets/grid
      - secrets-consoles:/secrets/consoles
    deploy: {resources: {limits: {cpus: "0.5", memory: 64m, pids: 32}}}

  etcd-1:
    <<: *etcd
    build: {<<: *build, target: etcd}
    hostname: etcd-1
    volumes: ["etcd-1:/var/lib/etcd"]
  etcd-2:
    <<: *etcd
    hostname: etcd-2
    volumes: ["etcd-2:/var/lib/etcd"]
  etcd-3:
    <<: *etcd
    hostname: etcd-3
    volumes: ["etcd-3:/var/lib/etcd"]

  # A shard: three nodes, of which Patroni makes one the primary.
  shard-1-a:
    <<: *postgres
    build: {<<: *build, target: patroni}
    hostname: shard-1-a
    environment: *shard-1
    volumes:
      - shard-1-a:/var/lib/postgresql
      - &repository ${BACKUP_VOLUME:-backups}:/var/lib/pgbackrest
      - &patroni-config ./config/patroni:/etc/patroni:ro
      - &shards-secrets secrets-shards:/run/secrets/shards:ro,nocopy
      - &owner-secrets secrets-owner:/run/secrets/owner:ro,nocopy
      - &grid-secrets secrets-grid:/run/secrets/grid:ro,nocopy
  shard-1-b:
    <<: *postgres
    hostname: shard-1-b
    environment: *shard-1
    volumes: ["shard-1-b:/var/lib/postgresql", *repository, *patroni-config, *shards-secrets, *owner-secrets, *grid-secrets]
  shard-1-c:
    <<: *postgres
    hostname: shard-1-c
    environment: *shard-1
    volumes: ["shard-1-c:/var/lib/postgresql", *repository, *patroni-config, *shards-secrets, *owner-secrets, *grid-secrets]

  shard-2-a:
    <<: *postgres
    hostname: shard-2-a
    environment: *shard-2
    volumes: ["shard-2-a:/var/lib/postgresql", *repository, *patroni-config, *shards-secrets, *owner-secrets, *grid-secrets]
  shard-2-b:
    <<: *postgres
    hostname: shard-2-b
    environment: *shard-2
    volumes: ["shard-2-b:/var/lib/postgresql", *repository, *patroni-config, *shards-secrets, *owner-secrets, *grid-secrets]
  shard-2-c:
    <<: *postgres
    hostname: shard-2-c
    environment: *shard-2
    volumes: ["shard-2-c:/var/lib/postgresql", *repository, *patroni-config, *shards-secrets, *owner-secrets, *grid-secrets]

  # Makes schemas and tables and ends: members do without the password of the role that owns them.
  migrate:
    <<: *service
    image: throughline/member
    pull_policy: never
    build: {<<: *grid-build, target: member}
    restart: "no"
    entrypoint: [java, -jar, /opt/throughline/grid-member.jar, migrate]
    command: [--config, /etc/throughline, --password-file, /run/secrets/owner/throughline_owner.password]
    networks: [shards]
    volumes:
      - &grid-throughline ./docker/throughline.yaml:/etc/throughline/throughline.yaml:ro
      - &members-secrets secrets-grid:/etc/throughline/secrets:ro,nocopy
      - *owner-secrets
    depends_on:
      secrets: {condition: service_completed_successfully}
      shard-1-a: {condition: service_healthy}
      shard-1-b: {condition: service_healthy}
      shard-1-c: {condition: service_healthy}
      shard-2-a: {condition: service_healthy}
      shard-2-b: {condition: service_healthy}
      shard-2-c: {condition: service_healthy}
    deploy: {resources: {limits: {cpus: "1", memory: 256m, pids: 128}}}

  # More members: docs/operations/containers.md. Each takes a client port and a health port from the ranges, which have as many as there
  # are members: from a longer one a container that is started again would get another port each time.
  member:
    <<: *service
    image: throughline/member
    pull_policy: never
    scale: 3
    environment:
      JAVA_OPTIONS: ${MEMBER_JAVA_OPTIONS:--Xms256m -Xmx512m -XX:+UseSerialGC}
      THROUGHLINE_EXPECTED_MEMBERS: "3"
      # Where the ports are published without a login. A member refuses to start unless that is loopback.
      OPEN_ADDRESS: ${BIND_ADDRESS:-127.0.0.1}
    networks:
      shards: {}
      # By this name members find each other, and clients and Prometheus find them: in this network only.
      grid: {aliases: [members]}
    ports:
      - "${BIND_ADDRESS:-127.0.0.1}:${CLIENT_PORTS:-5701-5703}:5701"
      - "${BIND_ADDRESS:-127.0.0.1}:${HEALTH_PORTS:-9701-9703}:9701"
    volumes: &grid-config
      - ./config/hazelcast.yaml:/etc/throughline/hazelcast.yaml:ro
      - *grid-throughline
      - ./docker/member-jars:/etc/throughline/member-jars:ro
      - *members-secrets
    depends_on:
      migrate: {condition: service_completed_successfully}
    healthcheck:
      <<: *check
      test: [CMD, health, "9701", /health/ready]
      start_period: 120s
    # Members stop before the shards, and hand their partitions over first (docs/operations/members.md).
    stop_grace_period: 150s
    deploy: {resources: {limits: {cpus: "2", memory: 1g, pids: 2048}}}

  # Runs "grid shards" with the owner's password at hand (docs/operations/containers.md).
  shards:
    <<: *service
    image: throughline/member
    pull_policy: never
    profiles: [tools]
    restart: "no"
    entrypoint: [grid, shards]
    networks: [shards]
    volumes:
      - ./config/hazelcast.yaml:/etc/throughline/hazelcast.yaml:ro
      - *grid-throughline
      - *members-secrets
      - *owner-secrets
    deploy: {resources: {limits: {cpus: "2", memory: 512m, pids: 256}}}

  # docker compose --profile demo up load, or once with other options: docker compose run --rm load --rate 500
  load:
    <<: *service
    image: throughline/load
    pull_policy: never
    build: {<<: *grid-build, target: load}
    profiles: [demo]
    restart: "no"
    command: [--rate, "200", --duration, 1h]
    environment:
      JAVA_OPTIONS: ${LOAD_JAVA_OPTIONS:--Xmx512m -XX:+UseSerialGC}
    networks: [grid, shards]
    volumes: *grid-config
    depends_on:
      member: {condition: service_healthy}
    # Enough for the proof that follows the load.
    stop_grace_period: 150s
    deploy: {resources: {limits: {cpus: "2", memory: 1g, pids: 1024}}}

  prometheus:
    <<: *service
    image: throughline/prometheus
    pull_policy: never
    build: {<<: *build, target: prometheus}
    command:
      - --config.file=/etc/prometheus/prometheus.yaml
      - --storage.tsdb.path=/var/lib/prometheus
      - --storage.tsdb.retention.time=15d
      - --storage.tsdb.retention.size=4GB
      - --web.listen-address=0.0.0.0:9090
      # What is no longer scraped counts for so long. A member that is made anew may get another's address.
      - --query.lookback-delta=30s
      - --log.level=warn
    networks: [grid, shards, consensus]
    volumes:
      - ./config/prometheus:/etc/prometheus:ro
      - prometheus:/var/lib/prometheus
    depends_on:
      member: {condition: service_started}
    healthcheck:
      <<: *check
      test: [CMD, health, "9090", /-/ready]
      interval: 10s
    stop_grace_period: 30s
    deploy: {resources: {limits: {cpus: "1", memory: 1g, pids: 256}}}

  # http://127.0.0.1:3000, as admin; its password: docker compose run --rm secrets grafana
  grafana:
    <<: *service
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.4.16}
    user: "472:0"
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/consoles/grafana.password
      GF_AUTH_ANONYMOUS_ENABLED: "false"
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/grid.json
    networks: [grid]
    ports: ["${BIND_ADDRESS:-127.0.0.1}:${GRAFANA_PORT:-3000}:3000"]
    volumes:
      - ./config/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./config/grafana/dashboards:/etc/grafana/dashboards:ro
      - secrets-consoles:/run/secrets/consoles:ro,nocopy
      - grafana:/var/lib/grafana
    depends_on:
      secrets: {condition: service_completed_successfully}
      prometheus: {condition: service_healthy}
    healthcheck:
      <<: *check
      test: [CMD-SHELL, "wget -qO- http://127.0.0.1:3000/api/health > /dev/null"]
      interval: 10s
    deploy: {resources: {limits: {cpus: "1", memory: 512m, pids: 256}}}

  # http://127.0.0.1:8080 (docs/operations/monitoring.md#management-center). It keeps its settings and its history in /data.
  management-center:
    <<: *service
    image: ${MANAGEMENT_CENTER_IMAGE:-hazelcast/management-center:5.12.1}
    # It writes where it is installed, and runs a library that it unpacks in /tmp.
    read_only: false
    tmpfs: ["/tmp:exec"]
    environment:
      MC_DEFAULT_CLUSTER: throughline
      MC_DEFAULT_CLUSTER_MEMBERS: members:5701
      JAVA_OPTS: -Xmx512m -Dhazelcast.mc.healthCheck.enable=true -Dhazelcast.mc.phone.home.enabled=false
    networks: [grid]
    ports: ["${BIND_ADDRESS:-127.0.0.1}:${MANAGEMENT_CENTER_PORT:-8080}:8080"]
    volumes: ["management-center:/data"]
    depends_on:
      member: {condition: service_healthy}
    healthcheck:
      <<: *check
      test: [CMD-SHELL, "curl -fsS http://127.0.0.1:8081/health || wget -qO- http://127.0.0.1:8081/health"]
      interval: 10s
    deploy: {resources: {limits: {cpus: "1", memory: 1g, pids: 512}}}

networks:
  # Members, their clients and the consoles. Only this one reaches outside, by the published ports.
  grid: {}
  # PostgreSQL, members, and resilient clients when they are in containers. No way out.
  shards: {internal: true}
  # etcd and Patroni among themselves. No way out.
  consensus: {internal: true}

volumes:
  secrets-shards: {}
  secrets-owner: {}
  secrets-grid: {}
  secrets-consoles: {}
  etcd-1: {}
  etcd-2: {}
  etcd-3: {}
  shard-1-a: {}
  shard-1-b: {}
  shard-1-c: {}
  shard-2-a: {}
  shard-2-b: {}
  shard-2-c: {}
  backups: {}
  prometheus: {}
  grafana: {}
  management-center: {}
