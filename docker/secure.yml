# Adds logins, rights and TLS to docker-compose.yml (docs/operations/containers.md):
#   export COMPOSE_FILE=docker-compose.yml:docker/secure.yml
#   docker compose up --wait

x-task: &task
  image: throughline/member
  pull_policy: never
  restart: "no"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp]
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}
  deploy: {resources: {limits: {cpus: "1", memory: 256m, pids: 128}}}

services:
  secrets:
    environment: {SECURE: "true"}
    volumes:
      - secrets-manager:/secrets/manager
      - secrets-prometheus:/secrets/prometheus
      - secrets-management-center:/secrets/management-center

  # Makes the members' certificate and ends. No other service mounts the authority's key.
  certificates:
    <<: *task
    entrypoint: [run-certificates]
    network_mode: none
    volumes:
      - tls-authority:/certificates/authority
      - tls-members:/certificates/members
      - tls-clients:/certificates/clients

  shard-1-a: &postgres
    volumes:
      - &manager-secrets secrets-manager:/run/secrets/manager:ro,nocopy
  shard-1-b: *postgres
  shard-1-c: *postgres
  shard-2-a: *postgres
  shard-2-b: *postgres
  shard-2-c: *postgres

  migrate:
    volumes:
      - &settings ./docker/secure/throughline.yaml:/etc/throughline/throughline.yaml:ro

  # Makes the groups and the first users, and ends. With arguments it is the command users: docker compose run --rm users list
  users:
    <<: *task
    entrypoint: [run-users]
    environment:
      MANAGER_PASSWORD_FILE: /run/secrets/manager/user_manager.password
      ADMIN_PASSWORD_FILE: /etc/throughline/secrets/throughline_admin.password
      PROMETHEUS_PASSWORD_FILE: /run/secrets/prometheus/prometheus.password
      MANAGEMENT_CENTER_PASSWORD_FILE: /run/secrets/management-center/management_center.password
    networks: [shards]
    dns_opt: ["timeout:1", "attempts:1"]
    volumes:
      - *settings
      - secrets-grid:/etc/throughline/secrets:ro,nocopy
      - *manager-secrets
      - &prometheus-secrets secrets-prometheus:/run/secrets/prometheus:ro,nocopy
      - &management-center-secrets secrets-management-center:/run/secrets/management-center:ro,nocopy
    depends_on:
      migrate: {condition: service_completed_successfully}

  # The health check stays as it is, because readiness needs neither TLS nor a login.
  member:
    environment:
      OPEN_ADDRESS: ""
    volumes:
      - *settings
      - tls-members:/etc/throughline/tls:ro,nocopy
    depends_on:
      certificates: {condition: service_completed_successfully}
      users: {condition: service_completed_successfully}

  shards:
    volumes:
      - *settings
      - *manager-secrets

  load:
    volumes:
      - *settings
      - tls-clients:/etc/throughline/tls:ro,nocopy

  # Grafana asks only Prometheus, and so needs no login to the grid.
  prometheus:
    volumes:
      - ./config/prometheus/prometheus-secure.yaml:/etc/prometheus/prometheus.yaml:ro
      - tls-clients:/run/secrets/tls:ro,nocopy
      - *prometheus-secrets

  management-center:
    command: [bash, /etc/throughline/run-management-center]
    # These would add a connection without a login.
    environment:
      MC_DEFAULT_CLUSTER: !reset null
      MC_DEFAULT_CLUSTER_MEMBERS: !reset null
    networks:
      # docker/secure/throughline.yaml lists this address under plain-clients.
      grid: {ipv4_address: 10.213.57.2}
    volumes:
      - ./docker/secure:/etc/throughline:ro
      - *management-center-secrets
      # The volume of docker-compose.yml may have been set to Dev Mode, which admits everyone.
      - management-center-secure:/data

networks:
  grid:
    ipam:
      config:
        # Docker hands out only the upper half, so no other container gets Management Center's address by chance.
        - {subnet: 10.213.57.0/24, ip_range: 10.213.57.128/25, gateway: 10.213.57.1}

volumes:
  secrets-manager: {}
  secrets-prometheus: {}
  secrets-management-center: {}
  tls-authority: {}
  tls-members: {}
  tls-clients: {}
  management-center-secure: {}
