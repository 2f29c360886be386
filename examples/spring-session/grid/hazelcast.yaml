# What members need for Spring Session. Import this file into their hazelcast.yaml, or copy these settings there.
hazelcast:
  map:
    "spring:session:sessions":
      backup-count: 2
      # How long a session stays in memory. The session's own timeout is stored with its row.
      time-to-live-seconds: 5
      # The repository finds a user's sessions by this attribute.
      attributes:
        principalName:
          extractor-class-name: org.springframework.session.hazelcast.PrincipalNameExtractor
