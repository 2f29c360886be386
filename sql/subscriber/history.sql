-- Flyway creates this table in each schema, so no migration has it. A logical subscriber needs it like any other.
CREATE SCHEMA IF NOT EXISTS "${schema}";
CREATE TABLE IF NOT EXISTS "${schema}".flyway_schema_history (
    installed_rank integer PRIMARY KEY, version varchar(50), description varchar(200), type varchar(20), script varchar(1000),
    checksum integer, installed_by varchar(100), installed_on timestamp, execution_time integer, success boolean
);
