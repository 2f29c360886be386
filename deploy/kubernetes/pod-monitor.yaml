# The Prometheus Operator scrapes the members over HTTPS, as the user prometheus.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: members
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: throughline
      app.kubernetes.io/component: member
  podMetricsEndpoints:
    - port: health
      scheme: https
      tlsConfig:
        ca:
          secret: {name: throughline-tls, key: ca.crt}
        serverName: throughline-member
      basicAuth:
        username: {name: prometheus, key: username}
        password: {name: prometheus, key: password}
      relabelings:
        # The alerts of config/prometheus expect this job.
        - {targetLabel: job, replacement: members}
