  # Spring Session's map. This entry belongs under "maps" in throughline.yaml.
  "spring:session:sessions":
    value-format: any
    schema: sessions
    entry-ttl: row
    whole-map-calls: stored
