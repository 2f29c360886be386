# This pod creates the groups and the first users when it starts, and then serves the command line. Members have none of its logins.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: admin
  labels: &labels
    app.kubernetes.io/name: throughline
    app.kubernetes.io/component: admin
spec:
  replicas: 1
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # As a container's first process, sleep ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 10004
        runAsGroup: 10004
        fsGroup: 10004
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # It fails until both shards have a primary, and Kubernetes repeats it.
        - name: users
          image: registry.invalid/throughline/member
          command: [run-users]
          env: &env
            - {name: MANAGER_PASSWORD_FILE, value: /run/secrets/throughline/member/user_manager.password}
            - {name: ADMIN_PASSWORD_FILE, value: /run/secrets/throughline/member/throughline_admin.password}
            - {name: PROMETHEUS_PASSWORD_FILE, value: /run/secrets/throughline/member/prometheus.password}
          resources: &resources
            requests: {cpu: 10m, memory: 64Mi}
            limits: {memory: 1Gi}
          securityContext: &no-rights
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts: &mounts
            - {name: config, mountPath: /etc/throughline, readOnly: true}
            # The command line looks for the administrator's password beside the members' password.
            - {name: passwords, mountPath: /run/secrets/throughline/member, readOnly: true}
            - {name: authority, mountPath: /run/secrets/throughline/tls, readOnly: true}
            - {name: shards-authority, mountPath: /run/secrets/throughline/shards, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: admin
          image: registry.invalid/throughline/member
          command: [sleep, infinity]
          env: *env
          resources: *resources
          securityContext: *no-rights
          volumeMounts: *mounts
      volumes:
        - name: config
          configMap:
            name: throughline-config
        - name: passwords
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: throughline-member, items: [{key: password, path: password}]}
              - secret: {name: user-manager, items: [{key: password, path: user_manager.password}]}
              - secret: {name: throughline-admin, items: [{key: password, path: throughline_admin.password}]}
              - secret: {name: prometheus, items: [{key: password, path: prometheus.password}]}
        - name: authority
          secret:
            secretName: throughline-tls
            items:
              - {key: ca.crt, path: ca.crt}
        - name: shards-authority
          secret:
            secretName: throughline-shards-ca
            items:
              - {key: ca.crt, path: ca.crt}
        - name: tmp
          emptyDir: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-admin
spec:
  podSelector: {}
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: throughline
              app.kubernetes.io/component: admin
      ports:
        - {port: 5432, protocol: TCP}
        - {port: 5701, protocol: TCP}
        - {port: 9187, protocol: TCP}
        - {port: 9701, protocol: TCP}
