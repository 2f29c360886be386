# Members need no certificates. Each test makes the build fail if the base has something else in that place.
- {op: test, path: /spec/template/spec/initContainers/0/volumeMounts/0/name, value: shards-authority}
- {op: remove, path: /spec/template/spec/initContainers/0/volumeMounts/0}
- {op: test, path: /spec/template/spec/containers/0/volumeMounts/0/name, value: shards-authority}
- {op: remove, path: /spec/template/spec/containers/0/volumeMounts/0}
- {op: test, path: /spec/template/spec/containers/0/volumeMounts/0/name, value: tls}
- {op: remove, path: /spec/template/spec/containers/0/volumeMounts/0}
- {op: test, path: /spec/template/spec/volumes/0/name, value: shards-authority}
- {op: remove, path: /spec/template/spec/volumes/0}
- {op: test, path: /spec/template/spec/volumes/0/name, value: tls}
- {op: remove, path: /spec/template/spec/volumes/0}

# Prometheus needs no login, so it can find the members by their annotations.
- {op: replace, path: /spec/template/metadata/annotations/prometheus.io~1scrape, value: "true"}
