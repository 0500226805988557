-- The scripts in this folder fill the sections of a PostgresRecoveryPlan, which are the temporary tables named plan_*.
-- They run as the superuser, so they must never plan a query on a user's table: that can call its owner's functions.
-- The caller has filled named_table and named_schema. Without either, the whole database is recovered.
CREATE TEMP TABLE plan_note (summary text, subject text, text text);
CREATE TEMP TABLE plan_role (name text);

-- Such a table returns with its extension, which couldn't be created if the name were taken.
WITH skipped AS (DELETE FROM named_table t USING pg_depend, pg_class c
  WHERE (classid, objid, deptype) = (c.tableoid, t.id, 'e') AND c.oid = t.id AND relnamespace IN (TABLE named_schema) RETURNING id::regclass)
INSERT INTO plan_note SELECT 'These tables belong to extensions too', id, format('Table %s belongs to an extension, so its rows were not recovered. If you need them, recover it alone.', id) FROM skipped;

-- The tables to recover. A tree is a table with its partitions and children, and is identified by an OID.
CREATE TEMP TABLE member AS
WITH RECURSIVE chosen(id) AS (
  SELECT id FROM named_table
  UNION SELECT oid FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't' AND NOT EXISTS (TABLE named_table UNION ALL TABLE named_schema)
  UNION SELECT oid FROM chosen JOIN pg_inherits ON inhparent = id JOIN pg_class ON oid = inhrelid WHERE relkind IN ('r', 'p') AND relpersistence <> 't'),
found(id, depth, counts_towards, tree) AS (
  SELECT id, 0, id, id FROM (TABLE chosen EXCEPT SELECT inhrelid FROM chosen JOIN pg_inherits ON inhparent = id) roots
  UNION SELECT oid, depth + 1, CASE WHEN relispartition THEN counts_towards ELSE oid END, tree
    FROM found JOIN pg_inherits ON inhparent = id JOIN pg_class ON oid = inhrelid WHERE relkind IN ('r', 'p') AND relpersistence <> 't')
SELECT id, max(depth) AS depth, counts_towards, min(tree) AS tree FROM found GROUP BY id, counts_towards;
CREATE UNIQUE INDEX ON member (id);
ANALYZE member;

-- A child with several parents joins their trees.
DO $$
BEGIN
  LOOP
    UPDATE member SET tree = kept FROM (SELECT greatest(c.tree, p.tree), min(least(c.tree, p.tree))
      FROM pg_inherits JOIN member c ON c.id = inhrelid JOIN member p ON p.id = inhparent WHERE c.tree <> p.tree GROUP BY 1) joined(merged, kept) WHERE tree = merged;
    EXIT WHEN NOT FOUND;
  END LOOP;
END $$;

-- Unlike count(*), COPY doesn't use the planner.
CREATE FUNCTION pg_temp.count_rows(relation regclass) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE copied bigint;
BEGIN
  EXECUTE format('COPY %s %s TO ''/dev/null''', relation, (SELECT format('(%I)', attname) FROM pg_attribute
    WHERE attrelid = relation AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attlen < 0, attnum LIMIT 1));
  GET DIAGNOSTICS copied = ROW_COUNT;
  RETURN copied;
END $$;

CREATE TEMP TABLE plan_count AS
SELECT nspname AS schema, whole.relname AS name, sum(CASE c.relkind WHEN 'r' THEN pg_temp.count_rows(id) ELSE 0 END) AS rows
FROM member JOIN pg_class c ON c.oid = id JOIN pg_class whole ON whole.oid = counts_towards JOIN pg_namespace n ON n.oid = whole.relnamespace
GROUP BY 1, 2 ORDER BY min(depth), 1, 2;

INSERT INTO plan_note
SELECT 'These tables are unlogged too', id::regclass::text, format('Table %s is unlogged, so no backup has its rows.', id::regclass)
  FROM member JOIN pg_class ON oid = id WHERE relpersistence = 'u' AND relkind = 'r'
UNION ALL SELECT DISTINCT '', '', format('The data of tablespace %I are in the default tablespace now.', spcname)
  FROM pg_class c JOIN pg_tablespace t ON t.oid = reltablespace LEFT JOIN pg_index ON indexrelid = c.oid JOIN member ON id = coalesce(indrelid, c.oid);
