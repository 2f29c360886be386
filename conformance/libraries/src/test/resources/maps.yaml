# The settings that these libraries have on any Hazelcast member.
hazelcast:
  map:
    rates:
      time-to-live-seconds: 3
    greetings:
      time-to-live-seconds: 3600
    web-sessions:
      max-idle-seconds: 1800
    "spring:session:sessions":
      attributes:
        principalName:
          extractor-class-name: org.springframework.session.hazelcast.PrincipalNameExtractor
      indexes:
        - type: HASH
          attributes: [principalName]
