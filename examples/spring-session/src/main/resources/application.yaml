spring:
  hazelcast:
    # ./grid up writes this file. It has the cluster's name and the members' addresses.
    config: file:.grid/config/hazelcast-client.yaml
  session:
    timeout: 30m
  security:
    user:
      name: ada
      password: example

server:
  address: 127.0.0.1
