# Management Center's client configuration for a secure grid (docs/operations/security.md#management-center).
hazelcast-client:
  cluster-name: throughline
  network:
    cluster-members:
      - members:5701
    auto-detection:
      enabled: false
  security:
    username-password:
      username: management_center
      password: "@PASSWORD@"
