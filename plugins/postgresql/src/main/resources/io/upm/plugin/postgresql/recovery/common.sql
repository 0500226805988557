-- The scripts in this folder fill the sections of a PostgresRecoveryPlan, which are the temporary tables named plan_*.
-- They run as the superuser, so they must never plan a query on a user's table: that can call its owner's functions.
CREATE TEMP TABLE plan_note (text text);
CREATE TEMP TABLE plan_role (name text);

-- The tables to recover. Without upm.relation, these are all tables of the database.
CREATE TEMP TABLE member AS
WITH RECURSIVE tree(id, depth, counts_towards) AS (
  SELECT oid, 0, oid FROM pg_class WHERE CASE current_setting('upm.relation')
    WHEN '' THEN oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence <> 't' AND NOT relispartition
    ELSE oid::text = current_setting('upm.relation') END
  UNION SELECT oid, depth + 1, CASE WHEN relispartition THEN counts_towards ELSE oid END
    FROM tree JOIN pg_inherits ON inhparent = id JOIN pg_class ON oid = inhrelid WHERE relkind IN ('r', 'p') AND relpersistence <> 't')
SELECT id, max(depth) AS depth, counts_towards FROM tree GROUP BY id, counts_towards;
ANALYZE member;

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
SELECT format('Table %s is unlogged, so no backup has its rows.', id::regclass) FROM member JOIN pg_class ON oid = id WHERE relpersistence = 'u' AND relkind = 'r'
UNION ALL SELECT DISTINCT format('The data of tablespace %I are in the default tablespace now.', spcname)
  FROM pg_class c JOIN pg_tablespace t ON t.oid = reltablespace LEFT JOIN pg_index ON indexrelid = c.oid JOIN member ON id = coalesce(indrelid, c.oid);
