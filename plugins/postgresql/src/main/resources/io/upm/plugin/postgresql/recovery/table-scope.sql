-- Finds what belongs to the tables, what they need, and what refers to them. All objects still have their own names.

-- What belongs to the tables. A copy gets no active part.
CREATE TEMP TABLE part AS
WITH RECURSIVE found(class, id) AS (
  SELECT 'pg_class'::regclass::oid, id FROM member
  UNION SELECT classid, objid FROM found JOIN pg_depend ON (refclassid, refobjid) = (class, id)
    WHERE deptype IN ('a', 'i') AND classid <> 'pg_publication_rel'::regclass
      AND NOT EXISTS (SELECT FROM pg_class c WHERE (c.tableoid, c.oid) = (classid, objid) AND relkind = 'f')
      AND NOT EXISTS (SELECT FROM pg_trigger t WHERE (t.tableoid, t.oid) = (classid, objid) AND tgrelid NOT IN (SELECT id FROM member)))
SELECT class, id, pg_describe_object(class, id, 0) AS object, class IN ('pg_trigger'::regclass, 'pg_rewrite'::regclass) AS is_active FROM found
WHERE (class, id) NOT IN (SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f' UNION ALL SELECT tableoid, oid FROM pg_trigger WHERE tgisinternal);
CREATE INDEX ON part (class, id);
ANALYZE part;

-- Such a default advances a live sequence.
UPDATE part SET is_active = true FROM pg_depend JOIN pg_sequence ON seqrelid = refobjid AND refclassid = 'pg_class'::regclass
WHERE class = 'pg_attrdef'::regclass AND (classid, objid) = (class, id) AND (refclassid, refobjid) NOT IN (SELECT class, id FROM part);

-- What the parts need. Of another table or view, only the schema matters.
CREATE TEMP TABLE needed AS
WITH RECURSIVE found(class, id, is_active) AS (
  SELECT class, id, is_active FROM part
  UNION SELECT next.*, is_active FROM found f, LATERAL (
    SELECT refclassid, refobjid FROM pg_depend WHERE (classid, objid) = (class, id) AND deptype IN ('n', 'i', 'e')
      AND (refclassid = 'pg_namespace'::regclass OR id IN (SELECT id FROM member)
        OR NOT EXISTS (SELECT FROM pg_class c WHERE (c.tableoid, c.oid) = (class, id) AND relkind IN ('r', 'p', 'v', 'm', 'f')))
    UNION ALL SELECT 'pg_class'::regclass, typrelid FROM pg_type t WHERE (t.tableoid, t.oid) = (class, id) AND typrelid <> 0
    UNION ALL SELECT tableoid, oid FROM pg_constraint WHERE class = 'pg_type'::regclass AND contypid = id) next)
SELECT class, id, pg_describe_object(class, id, 0) AS object, bool_and(is_active) AS is_active FROM found
WHERE (class, id) NOT IN (SELECT class, id FROM part) GROUP BY class, id;
ANALYZE needed;

-- Returns a query that fails on a server which lacks the object.
CREATE FUNCTION pg_temp.probe(class oid, id oid, sub int) RETURNS text LANGUAGE sql AS $$
  SELECT format('SELECT pg_get_object_address(%L, %L, %L)', type, object_names, object_args) FROM pg_identify_object_as_address(class, id, sub) $$;

-- What DROP ... CASCADE removes besides the parts and foreign keys. A view depends on a table through its internal rule.
CREATE TEMP TABLE plan_dependent AS
WITH RECURSIVE found(class, id, sub) AS (
  SELECT class, id, 0 FROM part
  UNION SELECT next.* FROM found, LATERAL (
    SELECT classid, objid, objsubid FROM pg_depend WHERE (refclassid, refobjid) = (class, id) AND sub IN (0, refobjsubid)
    UNION ALL SELECT 'pg_class'::regclass, ev_class, 0 FROM pg_rewrite r WHERE (r.tableoid, r.oid) = (class, id) AND ev_type = '1') next)
SELECT class, id, pg_describe_object(class, id, sub) AS object, pg_temp.probe(class, id, sub) AS probe FROM found
WHERE (class, id) NOT IN (SELECT class, id FROM part UNION ALL SELECT tableoid, oid FROM pg_constraint WHERE contype = 'f')
  AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, objsubid) = (class, id, 0) AND deptype = 'i')
  AND (pg_identify_object(class, id, sub)).identity !~ '^pg_(toast|temp)' AND (sub = 0 OR (class, id, 0) NOT IN (TABLE found))
ORDER BY object;

CREATE FUNCTION pg_temp.options(options text[], prefix text = '') RETURNS text LANGUAGE sql AS $$
  SELECT string_agg(format('%s%I = %L', prefix, option_name, option_value), ', ') FROM pg_options_to_table(options) $$;

-- A view returns together with its triggers and rules, because writes would otherwise go straight to its table.
CREATE TEMP TABLE plan_view AS
SELECT class, id, object, probe, nspname AS schema,
  (SELECT string_agg(format('GRANT %s TO %I', privilege, current_setting('upm.loader')), '; ') FROM (
    SELECT format('CREATE ON SCHEMA %I', nspname)
    UNION SELECT 'EXECUTE ON FUNCTION ' || tgfoid::regprocedure FROM pg_trigger WHERE tgrelid = id
    UNION SELECT 'USAGE ON SCHEMA ' || used.schema FROM pg_depend own JOIN pg_depend d USING (classid, objid), pg_identify_object(d.refclassid, d.refobjid, 0) used
      WHERE (own.refclassid, own.refobjid) = (class, id) AND own.deptype IN ('a', 'i') AND used.schema !~ '^pg_') p(privilege)) AS grants,
  concat_ws(' ', 'CREATE', CASE relkind WHEN 'm' THEN 'MATERIALIZED' END, 'VIEW', id::regclass, 'WITH (' || pg_temp.options(reloptions) || ')',
    'AS', rtrim(pg_get_viewdef(id), ';'), CASE relkind WHEN 'm' THEN 'WITH NO DATA' END,
    (SELECT string_agg(concat('; ', definition, format('; COMMENT ON %s %s IS ', type, identity) || quote_literal(obj_description(oid, catalog::regclass::name))), '') FROM (
      SELECT tableoid, oid, pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = id
      UNION ALL SELECT tableoid, oid, pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = id AND ev_type <> '1'
      UNION ALL SELECT class, indexrelid, pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = id AND indisvalid
      UNION ALL SELECT d.tableoid, oid, format('ALTER VIEW %s ALTER %I SET DEFAULT %s', id::regclass, attname, pg_get_expr(adbin, id))
        FROM pg_attrdef d JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE adrelid = id) parts(catalog, oid, definition),
      pg_identify_object(catalog, oid, 0))) AS statement,
  CASE WHEN relkind = 'm' AND relispopulated THEN format('REFRESH MATERIALIZED VIEW %s', id::regclass) ELSE '' END AS refresh
FROM plan_dependent JOIN pg_class c ON (c.tableoid, c.oid) = (class, id) JOIN pg_namespace n ON n.oid = relnamespace
WHERE relkind IN ('v', 'm') AND object = pg_describe_object(class, id, 0)
  AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (class, id) AND deptype = 'e')
  -- Creating such an index, default or rule can run users' code, which could change the view before its owner gets it.
  AND NOT EXISTS (SELECT FROM pg_depend own JOIN pg_depend d USING (classid, objid) WHERE (own.refclassid, own.refobjid, own.deptype) = (class, id, 'a')
    AND (d.refclassid = 'pg_type'::regclass OR classid = class AND d.refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass)))
ORDER BY id;

DELETE FROM plan_dependent WHERE object IN (SELECT object FROM plan_view);

INSERT INTO plan_note
SELECT format('The %s was not restored, because it was invalid.', object) FROM part JOIN pg_index ON (class, id) = ('pg_class'::regclass, indexrelid) WHERE NOT indisvalid
UNION ALL SELECT DISTINCT format('The security labels of %s were not restored.', object) FROM part JOIN pg_seclabel ON (classoid, objoid) = (class, id)
UNION ALL SELECT format('Subscription %I wrote to table %s, and doesn''t write to the recovered table.', subname, id::regclass)
  FROM member JOIN pg_subscription_rel ON srrelid = id JOIN pg_subscription s ON s.oid = srsubid
UNION ALL SELECT format('The large objects that column %I of table %s may refer to were not restored.', attname, id::regclass)
  FROM member JOIN pg_attribute ON attrelid = id JOIN pg_type t ON t.oid = atttypid
  WHERE id = counts_towards AND attnum > 0 AND 'oid'::regtype IN (t.oid, typbasetype) AND EXISTS (SELECT FROM pg_largeobject_metadata);

CREATE FUNCTION pg_temp.attachment(child regclass) RETURNS text LANGUAGE sql AS $$
  SELECT format('ATTACH PARTITION %s %s', child, pg_get_expr(relpartbound, oid)) FROM pg_class WHERE oid = child $$;

-- INHERIT keeps the order of the columns, but leaves them all local. No DDL changes that, so pg_upgrade also updates the catalog.
CREATE FUNCTION pg_temp.mark_inherited(child regclass) RETURNS text LANGUAGE sql AS $$
  SELECT format('UPDATE pg_attribute SET attislocal = false WHERE attrelid = %1$L::regclass AND attinhcount > 0 AND attname = ANY (%2$L);
      UPDATE pg_constraint SET conislocal = false WHERE conrelid = %1$L::regclass AND coninhcount > 0 AND conname = ANY (%3$L)', child,
    ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = child AND NOT attislocal), ARRAY(SELECT conname FROM pg_constraint WHERE conrelid = child AND NOT conislocal)) $$;

-- A partition gets its parent's foreign keys first, so that ATTACH need not check them under its locks.
-- Dropping a partition also drops the keys that refer to its ancestors.
CREATE TEMP TABLE plan_link AS
WITH ancestor AS (SELECT relid::oid FROM member, pg_partition_ancestors(id) WHERE depth = 0 AND relid <> id),
outside AS (SELECT inhparent, id, object, relispartition, inhseqno FROM member JOIN part USING (id) JOIN pg_inherits ON inhrelid = id
  JOIN pg_class c ON (c.tableoid, c.oid) = (class, id) WHERE inhparent NOT IN (SELECT id FROM member)),
link(turn, position, kind, object, subject, other, name, action, was_valid, follow_up) AS (
  SELECT 1, depth, 'CHECK', format('check %I of table %s', conname, id::regclass), id, id, conname::text, '', true, ''
    FROM member JOIN pg_constraint ON conrelid = id WHERE contype = 'c' AND convalidated
  UNION ALL SELECT CASE WHEN id IS NULL THEN 4 ELSE 2 END, 0, 'FOREIGN_KEY', format('foreign key %I of table %s', conname, conrelid::regclass), conrelid, confrelid, conname,
      format('ADD CONSTRAINT %I %s', conname, pg_get_constraintdef(oid)), convalidated,
      format('COMMENT ON CONSTRAINT %I ON %s IS ', conname, conrelid::regclass) || quote_literal(obj_description(oid, 'pg_constraint'))
    FROM pg_constraint k LEFT JOIN member ON id = conrelid WHERE contype = 'f' AND CASE conparentid
      WHEN 0 THEN id IS NOT NULL OR confrelid IN (SELECT id FROM member UNION TABLE ancestor)
      ELSE depth = 0 AND confrelid NOT IN (TABLE ancestor) AND (SELECT conrelid FROM pg_constraint WHERE oid = k.conparentid) <> id END
  UNION ALL SELECT 3, 0, 'PARTITION', format('attachment of partition %s to table %s', id::regclass, inhparent::regclass), inhparent, id, '', pg_temp.attachment(id), true, ''
    FROM outside WHERE relispartition
  UNION ALL SELECT 3, inhseqno, 'INHERITANCE', format('inheritance of %s from %s', object, inhparent::regclass), id, inhparent, '',
    format('INHERIT %s', inhparent::regclass), true, pg_temp.mark_inherited(id) FROM outside WHERE NOT relispartition)
SELECT kind, object, nspname AS schema, s.relname AS relation, other::regclass::text, name, action, was_valid, follow_up,
  concat(s.relowner::regrole, ' ', o.relowner::regrole) AS owners
FROM link JOIN pg_class s ON s.oid = subject JOIN pg_class o ON o.oid = other JOIN pg_namespace n ON n.oid = s.relnamespace ORDER BY turn, position, object;

-- All parts whose names must be unique in a schema.
CREATE TEMP TABLE plan_name AS
SELECT kind, nspname AS schema, name, current_setting('upm.prefix') || lower(kind) || id AS staged, pg_get_userbyid(owner) AS owner, has_rows FROM part JOIN (
  SELECT tableoid, oid, CASE WHEN relkind IN ('r', 'p') THEN 'TABLE' WHEN relkind = 'S' THEN 'SEQUENCE' ELSE 'INDEX' END, relnamespace, relname, relowner,
    relkind = 'r' AND relpersistence = 'p' FROM pg_class
  UNION ALL SELECT tableoid, oid, 'STATISTICS', stxnamespace, stxname, stxowner, false FROM pg_statistic_ext) named(class, id, kind, space, name, owner, has_rows) USING (class, id)
JOIN pg_namespace n ON n.oid = space WHERE nspname <> 'pg_toast' ORDER BY kind <> 'TABLE', id;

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
