-- Has its one row from when a member runs with the security mode require until one runs with accept. Meanwhile no member starts
-- that would let anybody in, so an older throughline.yaml cannot open the grid again.
CREATE TABLE IF NOT EXISTS "${schema}".secured (
    required boolean PRIMARY KEY DEFAULT true CHECK (required)
);
