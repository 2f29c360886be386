# Only the pods that are named here reach the grid. With ../kubernetes-open, nothing else protects it.
# Policies need a network plugin that enforces them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
spec:
  podSelector: {}
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: members
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: throughline
      app.kubernetes.io/component: member
  policyTypes:
    - Ingress
    - Egress
  ingress:
    # Other members.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: throughline
              app.kubernetes.io/component: member
      ports:
        - port: 5701
          protocol: TCP
    # Applications: a pod with this label in a namespace with this label, and no other.
    - from:
        - namespaceSelector:
            matchLabels:
              throughline.io/clients: "true"
          podSelector:
            matchLabels:
              throughline.io/client: "true"
      ports:
        - port: 5701
          protocol: TCP
    # Prometheus.
    - from:
        - namespaceSelector:
            matchLabels:
              throughline.io/monitoring: "true"
      ports:
        - port: 9701
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: throughline
              app.kubernetes.io/component: member
      ports:
        - port: 5701
          protocol: TCP
    - to:
        - podSelector:
            matchExpressions:
              - key: cnpg.io/cluster
                operator: Exists
      ports:
        - port: 5432
          protocol: TCP
        # The age of the last backup is among the primary's metrics.
        - port: 9187
          protocol: TCP
    # Names. A name server on each machine has an address of its own (ipBlock: {cidr: 169.254.20.10/32}).
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
      ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shards
spec:
  podSelector:
    matchExpressions:
      - key: cnpg.io/cluster
        operator: Exists
  policyTypes:
    - Ingress
  ingress:
    # Members.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: throughline
              app.kubernetes.io/component: member
      ports:
        - port: 5432
          protocol: TCP
        # The age of the last backup is among the primary's metrics.
        - port: 9187
          protocol: TCP
    # Applications that use the resilient map.
    - from:
        - namespaceSelector:
            matchLabels:
              throughline.io/clients: "true"
          podSelector:
            matchLabels:
              throughline.io/client: "true"
      ports:
        - port: 5432
          protocol: TCP
    # Its other instances, and the jobs that make them.
    - from:
        - podSelector:
            matchExpressions:
              - key: cnpg.io/cluster
                operator: Exists
      ports:
        - port: 5432
          protocol: TCP
        - port: 8000
          protocol: TCP
    # The operator.
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: cnpg-system
          podSelector:
            matchLabels:
              app.kubernetes.io/name: cloudnative-pg
      ports:
        - port: 5432
          protocol: TCP
        - port: 8000
          protocol: TCP
    # Prometheus.
    - from:
        - namespaceSelector:
            matchLabels:
              throughline.io/monitoring: "true"
      ports:
        - port: 9187
          protocol: TCP
