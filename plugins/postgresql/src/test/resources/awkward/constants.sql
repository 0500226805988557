-- The server evaluates these constants when it parses or plans a statement, even one that reads no row.
-- They are not in create.sql, because pg_upgrade evaluates them as the superuser.
\set ON_ERROR_STOP on
\connect awkward
SET awkward.is_test = on;
SET ROLE awkward_owner;
CREATE TABLE folded (name text PRIMARY KEY REFERENCES watched, labels noted[] DEFAULT '{default}', computed boolean GENERATED ALWAYS AS (note('constant in a column')) STORED);
CREATE INDEX folded_predicate ON folded (name) WHERE note('constant in an index');
INSERT INTO folded VALUES ('one');
ALTER TABLE folded ADD CONSTRAINT unchecked CHECK (labels <> '{constraint}') NOT VALID;
CREATE POLICY labelled ON folded USING (labels <> '{policy}');
CREATE TABLE split (n int) PARTITION BY LIST ((n + note('constant in a partition key')::int));
CREATE TABLE split_rest PARTITION OF split DEFAULT;
ALTER TABLE split_rest REPLICA IDENTITY FULL;
ALTER TABLE split ENABLE ROW LEVEL SECURITY;
INSERT INTO split VALUES (1);
CREATE VIEW literal AS SELECT '{view}'::noted[];
CREATE FUNCTION labelled(labels noted[] DEFAULT '{argument}', "
    LANGUAGE c " text DEFAULT '
    LANGUAGE c ') RETURNS noted[] RETURN labels;
CREATE AGGREGATE first_labels (text) (sfunc = labelled, stype = noted[], initcond = '{aggregate}');
