# What runs this project's jars, a target each: member, load. The context is the project's folder.
ARG BASE_IMAGE=debian:13.6-slim
# compiled: from the sources, here. copied: as `mvn package` left them in the target folders, such as a CI has tested them.
ARG JARS=compiled

FROM ${BASE_IMAGE} AS jars-compiled
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates maven openjdk-25-jdk-headless
# Debian's Maven is too old for the build, but can fetch a newer one.
RUN mvn --batch-mode --no-transfer-progress dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=/tmp \
    && mv /tmp/apache-maven-3.10.3-bin.tar.gz /tmp/maven.tar.gz
RUN echo 'b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1  /tmp/maven.tar.gz' | sha256sum --check \
    && tar -xzf /tmp/maven.tar.gz -C /usr/local --strip-components=1
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 \
    mvn --batch-mode --no-transfer-progress -Dmaven.test.skip=true -pl bench -am package
# No container runs ./grid up, so its builds of PostgreSQL stay out. For copied jars, Dockerfile.dockerignore sees to that.
RUN rm bench/target/lib/embedded-postgres-binaries-* && install -d /jars && cp -r --parents grid-member/target/grid-member.jar grid-member/target/lib \
    bench/target/bench.jar bench/target/lib /jars

FROM scratch AS jars-copied
COPY grid-member/target/grid-member.jar /jars/grid-member/target/
COPY grid-member/target/lib /jars/grid-member/target/lib
COPY bench/target/bench.jar /jars/bench/target/
COPY bench/target/lib /jars/bench/target/lib

FROM jars-${JARS} AS jars

FROM ${BASE_IMAGE} AS java
RUN apt-get update \
    && apt-get install -y --no-install-recommends openjdk-25-jre-headless tini \
    && rm -rf /var/lib/apt/lists/* /var/cache/* /var/log/* \
    && groupadd --system --gid 904 throughline \
    && useradd --system --uid 904 --gid 904 --home-dir / --no-create-home --shell /usr/sbin/nologin throughline \
    && install -d /etc/throughline/secrets \
    && install -d -o 904 -g 904 /certificates/authority /certificates/members /certificates/clients
COPY docker/health docker/grid/members docker/grid/grid /usr/local/bin/
ENV LANG=C.UTF-8
USER 904:904

FROM java AS member
# The command line comes too. One COPY stores the libraries that both use only once.
COPY --from=jars /jars/bench/target /jars/grid-member/target /opt/throughline/
COPY docker/grid/run-java docker/grid/run-member docker/grid/run-certificates docker/grid/run-users /usr/local/bin/
# The member must not be process 1, which its watchdog could not kill. With -s, tini also works under another init process.
ENTRYPOINT ["tini", "-s", "--", "run-member"]

FROM java AS load
COPY --from=jars /jars/bench/target /opt/throughline
COPY docker/grid/run-load /usr/local/bin/
ENTRYPOINT ["run-load"]
