-- This fails in any database but the application's own.
DELETE FROM orders;
