-- Prints the steps that build the tables in the staging schema, in their order.
-- Each table starts without a parent, so that any partition or child can be recovered alone.

-- From here on, the server prints all definitions with the staging names. The caller rolls this back.
DO $$
DECLARE one record;
BEGIN
  SET LOCAL allow_system_table_mods = on;
  EXECUTE format('CREATE SCHEMA %I', current_setting('upm.staging'));
  FOR one IN TABLE plan_name LOOP
    EXECUTE format('ALTER %s %I.%I RENAME TO %I', one.kind, one.schema, one.name, one.staged);
  END LOOP;
  FOR one IN SELECT * FROM plan_name WHERE kind IN ('TABLE', 'STATISTICS') LOOP
    EXECUTE format('ALTER %s %I.%I SET SCHEMA %I', one.kind, one.schema, one.staged, current_setting('upm.staging'));
  END LOOP;
END $$;

CREATE TEMP TABLE step (position serial, phase text, on_failure text, class oid, id oid, statement text, aspect text);
CREATE TEMP VIEW next_step AS SELECT phase, on_failure, class, id, statement, aspect FROM step;
CREATE TEMP VIEW tables AS SELECT c.tableoid AS class, id, id::regclass AS name, depth, c.* FROM member JOIN pg_class c ON oid = id;
CREATE TEMP VIEW indexes AS SELECT c.tableoid AS class, c.oid AS id, name, c.reloptions, c.relname, c.relkind, i.*
  FROM tables JOIN pg_index i ON indrelid = id JOIN pg_class c ON c.oid = indexrelid WHERE indisvalid;

CREATE FUNCTION pg_temp.firing(mode "char") RETURNS text LANGUAGE sql AS $$
  SELECT CASE mode WHEN 'D' THEN 'DISABLE' WHEN 'R' THEN 'ENABLE REPLICA' WHEN 'A' THEN 'ENABLE ALWAYS' END $$;

CREATE FUNCTION pg_temp.grantee(role oid) RETURNS text LANGUAGE sql AS $$ SELECT CASE role WHEN 0 THEN 'PUBLIC' ELSE role::regrole::text END $$;

-- Tables and columns.
INSERT INTO next_step SELECT 'TABLE', 'FAIL', class, id, concat_ws(' ', 'CREATE', CASE relpersistence WHEN 'u' THEN 'UNLOGGED' END,
  format('TABLE %s (%s)', name, pg_temp.columns(id)), 'PARTITION BY ' || pg_get_partkeydef(id), (SELECT format('USING %I', amname) FROM pg_am WHERE oid = relam),
  'WITH (' || nullif(concat_ws(', ', pg_temp.options(reloptions), (SELECT pg_temp.options(reloptions, 'toast.') FROM pg_class WHERE oid = t.reltoastrelid)), '') || ')')
FROM tables t ORDER BY depth, id;

INSERT INTO next_step SELECT 'BEFORE_ROWS', 'FAIL', class, id, format('ALTER TABLE %s ENABLE ROW LEVEL SECURITY', name) FROM tables WHERE relrowsecurity;

INSERT INTO next_step SELECT 'BEFORE_ROWS', 'NOTE', class, id, format('ALTER TABLE %s ALTER %I SET %s', name, attname, setting), format('setting %s of column %I', setting, attname)
FROM tables JOIN pg_attribute ON attrelid = id JOIN pg_type t ON t.oid = atttypid, unnest(ARRAY[
  'STORAGE ' || CASE nullif(attstorage, typstorage) WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' WHEN 'x' THEN 'EXTENDED' END,
  'COMPRESSION ' || CASE attcompression WHEN 'p' THEN 'pglz' WHEN 'l' THEN 'lz4' END,
  'STATISTICS ' || nullif(attstattarget, -1), '(' || pg_temp.options(attoptions) || ')']) setting
WHERE attnum > 0 AND setting IS NOT NULL;

-- Constraints. A check may no longer hold, for example if it reads the clock, so it starts as NOT VALID.
INSERT INTO next_step SELECT CASE WHEN contype = 'n' AND convalidated THEN 'BEFORE_ROWS' ELSE 'AFTER_ROWS' END, 'NOTE', k.tableoid, k.oid,
  format('ALTER TABLE %s ADD CONSTRAINT %I %s %s', name, conname, pg_get_constraintdef(k.oid), CASE WHEN contype = 'c' AND convalidated THEN 'NOT VALID' END)
FROM tables JOIN pg_constraint k ON conrelid = id WHERE contype IN ('c', 'n') OR contype IN ('p', 'u', 'x') AND conindid IN (SELECT id FROM indexes) ORDER BY k.oid;

-- Sequences and defaults.
INSERT INTO next_step SELECT 'SEQUENCE', 'FAIL', classid, objid, concat(CASE deptype
  WHEN 'a' THEN format('%s OWNED BY %s.%I', pg_temp.create_sequence(objid), name, attname)
  ELSE format('ALTER TABLE %s ALTER %I ADD GENERATED %s AS IDENTITY (SEQUENCE NAME %s %s)',
    name, attname, CASE attidentity WHEN 'a' THEN 'ALWAYS' ELSE 'BY DEFAULT' END, objid::regclass, pg_temp.sequence_options(objid)) END, '; ', pg_temp.set_value(objid))
FROM tables JOIN pg_depend ON (classid, refclassid, refobjid) = (class, class, id) JOIN pg_sequence ON seqrelid = objid JOIN pg_attribute ON (attrelid, attnum) = (id, refobjsubid);

INSERT INTO next_step SELECT 'AFTER_ROWS', 'NOTE', d.tableoid, d.oid, format('ALTER TABLE %s ALTER %I SET DEFAULT %s', name, attname, pg_get_expr(adbin, id))
FROM tables JOIN pg_attrdef d ON adrelid = id JOIN pg_attribute ON (attrelid, attnum) = (id, adnum) WHERE attgenerated = '';

-- Indexes and statistics.
INSERT INTO next_step SELECT 'AFTER_ROWS', 'NOTE', class, id, pg_get_indexdef(id) FROM indexes
WHERE id NOT IN (SELECT conindid FROM pg_constraint WHERE contype IN ('p', 'u', 'x')) ORDER BY id;

INSERT INTO next_step
SELECT 'AFTER_ROWS', 'NOTE', class, id, format('ALTER INDEX %s SET (%s)', id::regclass, pg_temp.options(reloptions)), 'storage setting'
  FROM indexes JOIN pg_constraint ON conindid = id WHERE contype IN ('p', 'u') AND reloptions IS NOT NULL
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', class, id, format('ALTER INDEX %s ALTER %s SET STATISTICS %s', id::regclass, attnum, attstattarget), 'statistics target'
  FROM indexes JOIN pg_attribute ON attrelid = id WHERE attstattarget >= 0
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', class, id, format('ALTER TABLE %s CLUSTER ON %I', name, relname), 'CLUSTER setting' FROM indexes WHERE indisclustered
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', class, id, format('ALTER TABLE %s REPLICA IDENTITY %s', name, CASE relreplident WHEN 'f' THEN 'FULL'
    ELSE coalesce((SELECT format('USING INDEX %I', relname) FROM indexes WHERE indrelid = t.id AND indisreplident), 'NOTHING') END), 'replica identity'
  FROM tables t WHERE relreplident <> 'd'
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', class, id, format('ALTER TABLE %s OF %s', name, reloftype::regtype), 'type' FROM tables WHERE reloftype <> 0;

INSERT INTO next_step SELECT 'AFTER_ROWS', 'NOTE', s.tableoid, s.oid,
  concat(pg_get_statisticsobjdef(s.oid), format('; ALTER STATISTICS %s.%I SET STATISTICS ', stxnamespace::regnamespace, stxname) || nullif(stxstattarget, -1))
FROM member JOIN pg_statistic_ext s ON stxrelid = id;

-- Parents. ATTACH adopts the matching indexes and checks. A default partition comes last, because each later one would scan it.
INSERT INTO next_step SELECT 'AFTER_ROWS', 'FAIL', class, id, CASE WHEN relispartition THEN format('ALTER TABLE %s %s', inhparent::regclass, pg_temp.attachment(id))
  ELSE format('ALTER TABLE %s INHERIT %s', name, inhparent::regclass) END
FROM tables JOIN pg_inherits ON inhrelid = id WHERE inhparent IN (SELECT id FROM member) ORDER BY depth, id IN (SELECT partdefid FROM pg_partitioned_table), id, inhseqno;

-- If this fails, the owner tries again when the table has its name.
INSERT INTO next_step SELECT 'AFTER_ROWS', 'IGNORE', k.tableoid, k.oid, format('ALTER TABLE %s VALIDATE CONSTRAINT %I', name, conname)
FROM tables JOIN pg_constraint k ON conrelid = id WHERE contype = 'c' AND convalidated ORDER BY depth;

-- Triggers and rules.
INSERT INTO next_step
SELECT 'AFTER_ROWS', 'NOTE', t.tableoid, oid, pg_get_triggerdef(oid) FROM member JOIN pg_trigger t ON tgrelid = id WHERE NOT tgisinternal AND tgparentid = 0
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', r.tableoid, oid, pg_get_ruledef(oid) FROM member JOIN pg_rewrite r ON ev_class = id;

INSERT INTO next_step
SELECT 'AFTER_ROWS', 'NOTE', t.tableoid, oid, format('ALTER TABLE ONLY %s %s TRIGGER %I', id::regclass, pg_temp.firing(tgenabled), tgname), 'firing mode'
  FROM member JOIN pg_trigger t ON tgrelid = id WHERE NOT tgisinternal AND tgenabled <> 'O'
UNION ALL SELECT 'AFTER_ROWS', 'NOTE', r.tableoid, oid, format('ALTER TABLE ONLY %s %s RULE %I', id::regclass, pg_temp.firing(ev_enabled), rulename), 'firing mode'
  FROM member JOIN pg_rewrite r ON ev_class = id WHERE ev_enabled <> 'O';

INSERT INTO next_step SELECT 'AFTER_ROWS', 'IGNORE', class, id, format('ANALYZE %s', name) FROM tables WHERE depth = 0 OR NOT relispartition;

-- Policies.
INSERT INTO next_step SELECT kind || '_POLICIES', 'NOTE', p.tableoid, oid, concat(format('CREATE POLICY %I ON %s AS %s FOR %s TO %s', polname, id::regclass, kind,
    CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE' ELSE 'ALL' END,
    (SELECT string_agg(pg_temp.grantee(role), ', ') FROM unnest(polroles) role)),
  ' USING (' || pg_get_expr(polqual, id) || ')', ' WITH CHECK (' || pg_get_expr(polwithcheck, id) || ')')
FROM member JOIN pg_policy p ON polrelid = id, concat(CASE WHEN polpermissive THEN 'PERMISSIVE' ELSE 'RESTRICTIVE' END) kind;

-- The server prints "varchar IN (...)" in a form that it parses differently. A live parent would then reject the partition's check.
UPDATE step SET statement = (
  SELECT string_agg(concat(piece[1], replace(piece[2], 'character varying])::text[]', 'character varying]::character varying[])::text[]')), '' ORDER BY n)
  FROM regexp_matches(statement, $$('[^']*'|"[^"]*")|([^'"]+)$$, 'g') WITH ORDINALITY pieces(piece, n))
WHERE strpos(statement, 'character varying])::text[]') > 0;

INSERT INTO next_step
SELECT 'HANDOVER', 'FAIL', class, id, format('ALTER TABLE %s FORCE ROW LEVEL SECURITY', name) FROM tables WHERE relforcerowsecurity
UNION ALL SELECT 'HANDOVER', 'FAIL', class, id, pg_temp.mark_inherited(id) FROM tables WHERE depth > 0 AND NOT relispartition;
