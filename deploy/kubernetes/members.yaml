# The members. They keep nothing on disk: what they hold is on the shards.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: member
  labels: &labels
    app.kubernetes.io/name: throughline
    app.kubernetes.io/component: member
spec:
  serviceName: members
  replicas: 3
  # All at once at the first start: a member is ready only when it hears a majority, so the first would be waited for in
  # vain. An update still replaces one at a time, and update-policy.yaml makes it wait for all the others.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    # Without this block, a pod that is deleted ahead of its turn comes back in the old revision, so the update could not mend it.
    rollingUpdate:
      partition: 0
  # A member that has just joined is ready for a moment before partitions begin to move to it.
  minReadySeconds: 10
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
      annotations:
        # Annotations cannot give Prometheus a login. See pod-monitor.yaml.
        prometheus.io/scrape: "false"
        prometheus.io/port: "9701"
        prometheus.io/path: /metrics
    spec:
      automountServiceAccountToken: false
      # Kubernetes would else describe services in variables, such as THROUGHLINE_PORT, which a member takes as its options.
      enableServiceLinks: false
      # Handing over may take hazelcast.graceful.shutdown.max.wait (60 s) twice; a member ends itself after 135 s.
      terminationGracePeriodSeconds: 150
      securityContext:
        runAsNonRoot: true
        runAsUser: 10004
        runAsGroup: 10004
        fsGroup: 10004
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Never two on one machine.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: *labels
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
      # Makes schemas and tables, or brings them up to date: members don't hold the password of the role that owns them.
      initContainers:
        - name: migrate
          image: registry.invalid/throughline/member
          command:
            - java
            - -jar
            - /opt/throughline/grid-member.jar
            - migrate
            - --config=/etc/throughline
            - --password-file=/run/secrets/throughline/owner/password
          resources: &resources
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext: &no-rights
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - &shards-authority
              name: shards-authority
              mountPath: /run/secrets/throughline/shards
              readOnly: true
            - &config
              name: config
              mountPath: /etc/throughline
              readOnly: true
            - &member-password
              name: member-password
              mountPath: /run/secrets/throughline/member
              readOnly: true
            - name: owner-password
              mountPath: /run/secrets/throughline/owner
              readOnly: true
            - &tmp
              name: tmp
              mountPath: /tmp
      containers:
        - name: member
          # Set by kustomization.yaml.
          image: registry.invalid/throughline/member
          command:
            # The member must not be process 1, which its watchdog could not kill (docs/operations/members.md).
            - tini
            - -s
            - --
            # This is java with G1, unless you name another collector.
            - run-java
            # Of the memory below; ./grid size says how much heap the cache needs. The rest: threads, buffers, classes.
            - -XX:MaxRAMPercentage=60
            - -XX:+ExitOnOutOfMemoryError
            - -Djava.util.concurrent.ForkJoinPool.common.parallelism=4
            - --sun-misc-unsafe-memory-access=allow
            # A name that isn't known yet is asked for again at once.
            - -Dsun.net.inetaddr.negative.ttl=0
            - -jar
            - /opt/throughline/grid-member.jar
          ports:
            - name: hazelcast
              containerPort: 5701
            - name: health
              containerPort: 9701
          env:
            # grid-member's options (docs/operations/members.md).
            - name: THROUGHLINE_CONFIG
              value: /etc/throughline
            - name: THROUGHLINE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: THROUGHLINE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: THROUGHLINE_PORT
              value: "5701"
            - name: THROUGHLINE_HEALTH_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: THROUGHLINE_HEALTH_PORT
              value: "9701"
            - name: THROUGHLINE_LOG_FORMAT
              value: json
          # A first start waits for the databases. Liveness and readiness need neither TLS nor a login.
          startupProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 2
            failureThreshold: 30
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            periodSeconds: 5
            timeoutSeconds: 2
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources: *resources
          securityContext: *no-rights
          volumeMounts:
            - *shards-authority
            # The secret is mounted as a folder. With subPath, a renewed certificate would never reach a running member.
            - name: tls
              mountPath: /run/secrets/throughline/tls
              readOnly: true
            - *config
            - *member-password
            - *tmp
      volumes:
        # The secret also has the authority's key, which only the operator needs.
        - name: shards-authority
          secret:
            secretName: throughline-shards-ca
            items:
              - {key: ca.crt, path: ca.crt}
        - name: tls
          secret:
            secretName: throughline-tls
            defaultMode: 0440
            items:
              - {key: ca.crt, path: ca.crt}
              - {key: tls.crt, path: tls.crt}
              - {key: tls.key, path: tls.key}
        - name: config
          configMap:
            name: throughline-config
        - name: member-password
          secret:
            secretName: throughline-member
            defaultMode: 0440
            items:
              - key: password
                path: password
        - name: owner-password
          secret:
            secretName: throughline-owner
            defaultMode: 0440
            items:
              - key: password
                path: password
        - name: tmp
          emptyDir: {}
---
# Voluntary evictions, such as draining a machine, take one member at a time, and none while one is not ready.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: member
  labels:
    app.kubernetes.io/name: throughline
    app.kubernetes.io/component: member
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: throughline
      app.kubernetes.io/component: member
