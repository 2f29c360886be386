# What stands around the members, a target each: secrets, etcd, patroni, prometheus. Every package is Debian's own.
ARG BASE_IMAGE=debian:13.6-slim

FROM ${BASE_IMAGE} AS base
COPY health /usr/local/bin/health
ENV LANG=C.UTF-8

# Makes passwords and certificate, once, into volumes that only those who need them mount.
FROM base AS secrets
RUN apt-get update \
    && apt-get install -y --no-install-recommends openssl \
    && rm -rf /var/lib/apt/lists/* /var/cache/* /var/log/* \
    && install -d -o 900 -g 900 /secrets/shards /secrets/owner /secrets/grid /secrets/consoles \
        /secrets/manager /secrets/prometheus /secrets/management-center
COPY secrets/secrets /usr/local/bin/secrets
USER 900:900
ENTRYPOINT ["secrets"]

# The ids are given, so that a volume keeps its owner from one image to the next.
FROM base AS etcd
RUN groupadd --system --gid 901 etcd \
    && useradd --system --uid 901 --gid 901 --home-dir /var/lib/etcd --shell /usr/sbin/nologin etcd \
    && apt-get update \
    && apt-get install -y --no-install-recommends 'etcd-server=3.5.*' 'etcd-client=3.5.*' \
    && rm -rf /var/lib/apt/lists/* /var/cache/* /var/log/* \
    && install -d -o etcd -g etcd -m 700 /var/lib/etcd
COPY etcd/run-etcd /usr/local/bin/run-etcd
USER 901:901
VOLUME /var/lib/etcd
ENTRYPOINT ["run-etcd"]

FROM base AS patroni
ARG POSTGRESQL=17
RUN groupadd --system --gid 902 postgres \
    && useradd --system --uid 902 --gid 902 --home-dir /var/lib/postgresql --shell /bin/bash postgres \
    && install -d /etc/postgresql-common \
    && echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && apt-get install -y --no-install-recommends \
        "postgresql-${POSTGRESQL}" 'patroni=4.*' python3-etcd python3-dnspython python3-psycopg2 pgbackrest \
    && rm -rf /var/lib/apt/lists/* /var/cache/* /var/log/* \
    && install -d -o postgres -g postgres -m 700 /var/lib/postgresql /var/lib/pgbackrest /run/patroni \
    && install -d -o postgres -g postgres -m 755 /run/postgresql
ENV PATH=/usr/lib/postgresql/${POSTGRESQL}/bin:/usr/local/bin:/usr/bin:/bin
COPY patroni/ /usr/local/bin/
COPY pgbackrest/ /usr/local/pgbackrest/
USER 902:902
VOLUME /var/lib/postgresql
ENTRYPOINT ["run-patroni"]

FROM base AS prometheus
RUN groupadd --system --gid 903 prometheus \
    && useradd --system --uid 903 --gid 903 --home-dir /var/lib/prometheus --shell /usr/sbin/nologin prometheus \
    && apt-get update \
    && apt-get install -y --no-install-recommends prometheus \
    && rm -rf /var/lib/apt/lists/* /var/cache/* /var/log/* \
    && install -d -o prometheus -g prometheus -m 700 /var/lib/prometheus
USER 903:903
VOLUME /var/lib/prometheus
ENTRYPOINT ["prometheus"]
