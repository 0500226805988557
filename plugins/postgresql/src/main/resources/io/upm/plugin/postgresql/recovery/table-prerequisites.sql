-- Prints what is created before the tables, with their staging names: all that they need, and those objects of the schemas
-- that need no table. The catalog doesn't show which of these the body of a check's function uses.
CREATE TEMP TABLE plan_prerequisite AS
WITH early(class, id, tree, is_active) AS (
  TABLE needed UNION ALL SELECT class, id, 0, true FROM reached WHERE trees = '{0}' AND sub = 0),
grouped AS (SELECT class, id, string_agg(tree::text, ',') AS trees, bool_and(is_active) AS is_active FROM early GROUP BY class, id)
SELECT class, id, object, schema, d.needs_superuser, grants, staged.statement, pg_temp.probe(class, id, 0) AS probe, d.probe AS live_probe, trees, is_active, '' AS filled_view
FROM (SELECT * FROM grouped JOIN definition USING (class, id)
  WHERE class <> 'pg_class'::regclass OR (SELECT relkind = 'S' FROM pg_class WHERE oid = id) OFFSET 0) d, pg_temp.definition(class, id) staged
ORDER BY schema IS NOT NULL, id;

-- What each loading role may get. A function that its tables' owners may not call stays closed, unless it is immutable or a trigger's.
CREATE TEMP TABLE plan_access AS
SELECT format('SELECT %L WHERE NOT has_%s_privilege(%L, to_%s(%L)::oid, %L)',
  format('GRANT %s ON %s %s TO %I', privilege, kind, identity, role), kind, role, lookup, identity, privilege) AS query
FROM (SELECT DISTINCT class, id, loader, owners FROM needed JOIN trees USING (tree)) n
  JOIN (VALUES ('pg_namespace'::regclass, 'schema', 'regnamespace', 'USAGE'), ('pg_type', 'type', 'regtype', 'USAGE'),
    ('pg_proc', 'function', 'regprocedure', 'EXECUTE')) kinds(catalog, kind, lookup, privilege) ON catalog = class,
  pg_identify_object(class, id, 0), concat(current_setting('upm.creator'), '_', loader) role
WHERE NOT EXISTS (SELECT FROM pg_proc p, unnest(owners) owner WHERE class = 'pg_proc'::regclass AND p.oid = n.id
  AND provolatile <> 'i' AND prorettype <> 'trigger'::regtype AND NOT has_function_privilege(owner, p.oid, 'EXECUTE'));
