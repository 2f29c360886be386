-- These tables change with every commit, so autovacuum analyzes them every minute. Small samples keep that short, and no query of
-- Throughline needs to know the contents of their arrays.
ALTER TABLE "${schema}".receipt ALTER taken_at SET STATISTICS 5, ALTER ids SET STATISTICS 0;
ALTER TABLE "${schema}".committed_batch
    ALTER member SET STATISTICS 5, ALTER number SET STATISTICS 5, ALTER left_alone SET STATISTICS 0;
ALTER TABLE "${schema}".row_guard
    ALTER table_name SET STATISTICS 5, ALTER key SET STATISTICS 5, ALTER not_before SET STATISTICS 5,
    ALTER written_at SET STATISTICS 5, ALTER attempts SET STATISTICS 0, ALTER admitted SET STATISTICS 0;
