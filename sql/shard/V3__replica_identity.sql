-- PostgreSQL refuses to update a table that has no replica identity once a publication includes it, and tools for change data capture
-- publish all tables. Every other table of the grid has a primary key, which serves as its identity.
-- The change needs an exclusive lock. While it waits for one, for example behind pg_dump, every reader of the table waits behind it.
SET LOCAL lock_timeout = '2s';
ALTER TABLE "${schema}".grid REPLICA IDENTITY FULL;
