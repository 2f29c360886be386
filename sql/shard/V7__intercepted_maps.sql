-- The maps that have a Hazelcast MapInterceptor. Their rows may hold another form of a value than the application sees,
-- and only members can convert it. Resilient clients therefore leave the values of these maps to the members.
CREATE TABLE IF NOT EXISTS "${schema}".intercepted_map (
    map text PRIMARY KEY
);
