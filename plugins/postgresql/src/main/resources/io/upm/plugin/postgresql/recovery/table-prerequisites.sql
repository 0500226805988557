-- Prints the definitions of what the tables need, in case it was dropped with them.
CREATE FUNCTION pg_temp.create_type(t pg_type) RETURNS text LANGUAGE sql AS $$
  SELECT CASE t.typtype
    WHEN 'e' THEN format('CREATE TYPE %s AS ENUM (%s)', t.oid::regtype,
      (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid))
    WHEN 'c' THEN format('CREATE TYPE %s AS (%s)', t.oid::regtype, pg_temp.columns(t.typrelid))
    WHEN 'r' THEN (SELECT format('CREATE TYPE %s AS RANGE (%s)', t.oid::regtype, concat_ws(', ', 'subtype = ' || rngsubtype::regtype,
        'multirange_type_name = ' || rngmultitypid::regtype, format('subtype_opclass = %s.%I', opcnamespace::regnamespace, opcname),
        'collation = ' || nullif(rngcollation, 0)::regcollation, 'subtype_diff = ' || nullif(rngsubdiff::oid, 0)::regproc))
      FROM pg_range JOIN pg_opclass o ON o.oid = rngsubopc WHERE rngtypid = t.oid AND rngcanonical::oid = 0)
    WHEN 'd' THEN concat_ws(' ', format('CREATE DOMAIN %s AS %s', t.oid::regtype, format_type(t.typbasetype, t.typtypmod)),
      'COLLATE ' || nullif(t.typcollation, 0)::regcollation, 'DEFAULT ' || pg_get_expr(t.typdefaultbin, 0), CASE WHEN t.typnotnull THEN 'NOT NULL' END,
      (SELECT string_agg(format('%s CONSTRAINT %I %s', CASE WHEN NOT convalidated THEN format('; ALTER DOMAIN %s ADD', t.oid::regtype) END,
        conname, pg_get_constraintdef(oid)), ' ' ORDER BY NOT convalidated) FROM pg_constraint WHERE contypid = t.oid AND contype = 'c'))
  END $$;

-- The column with a provider's locale was renamed in version 17.
CREATE FUNCTION pg_temp.create_collation(c pg_collation) RETURNS text LANGUAGE sql AS $$
  SELECT format('CREATE COLLATION %s (%s)', c.oid::regcollation, concat_ws(', ',
    'provider = ' || CASE c.collprovider WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' ELSE 'libc' END, 'deterministic = ' || c.collisdeterministic,
    'lc_collate = ' || quote_literal(c.collcollate), 'lc_ctype = ' || quote_literal(c.collctype),
    'locale = ' || quote_literal(coalesce(j ->> 'colllocale', j ->> 'colliculocale')), 'rules = ' || quote_literal(j ->> 'collicurules')))
  FROM to_jsonb(c) j $$;

-- The loading role creates what it can, because no default privileges apply to it. Only a trusted extension is safe in a user's schema.
CREATE TEMP TABLE plan_prerequisite AS
SELECT class, id, object, is_active, pg_temp.probe(class, id, 0) AS probe, (SELECT nspname FROM pg_namespace WHERE oid = space) AS schema, needs_superuser, statement
FROM needed, LATERAL (
  SELECT 0::oid, true, format('CREATE SCHEMA %I AUTHORIZATION %I', nspname, current_setting('upm.loader')) FROM pg_namespace WHERE (tableoid, oid) = (class, id)
  UNION ALL SELECT extnamespace, true, format('CREATE EXTENSION %I SCHEMA %s', extname, extnamespace::regnamespace) FROM pg_extension WHERE (tableoid, oid) = (class, id)
    AND EXISTS (SELECT FROM pg_available_extension_versions WHERE name = extname AND trusted)
  UNION ALL SELECT typnamespace, typtype = 'r', pg_temp.create_type(t) FROM pg_type t WHERE (tableoid, oid) = (class, id)
  UNION ALL SELECT collnamespace, false, pg_temp.create_collation(c) FROM pg_collation c WHERE (tableoid, oid) = (class, id)
  UNION ALL SELECT pronamespace, false, regexp_replace(pg_get_functiondef(oid), '^CREATE OR REPLACE', 'CREATE') FROM pg_proc WHERE (tableoid, oid) = (class, id) AND prokind = 'f'
  UNION ALL SELECT relnamespace, false, pg_temp.create_sequence(oid) || '; ' || pg_temp.set_value(oid) FROM pg_class WHERE (tableoid, oid) = (class, id) AND relkind = 'S'
) definition(space, needs_superuser, statement)
WHERE statement IS NOT NULL AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (class, id) AND deptype IN ('a', 'i', 'e'))
ORDER BY space <> 0, id;

-- What the loading role may get. A function that the tables' owner may not call stays closed, unless it is immutable or a trigger's.
CREATE TEMP TABLE plan_access AS
SELECT format('SELECT %L WHERE NOT has_%s_privilege(%L, to_%s(%L)::oid, %L)',
  format('GRANT %s ON %s %s TO %I', privilege, kind, identity, loader), kind, loader, lookup, identity, privilege) AS query
FROM needed JOIN (VALUES ('pg_namespace'::regclass, 'schema', 'regnamespace', 'USAGE'), ('pg_type', 'type', 'regtype', 'USAGE'),
    ('pg_proc', 'function', 'regprocedure', 'EXECUTE')) kinds(catalog, kind, lookup, privilege) ON catalog = class,
  pg_identify_object(class, id, 0), current_setting('upm.loader') loader
WHERE NOT EXISTS (SELECT FROM pg_proc p, tables t WHERE (p.tableoid, p.oid) = (needed.class, needed.id)
  AND provolatile <> 'i' AND prorettype <> 'trigger'::regtype AND NOT has_function_privilege(relowner, p.oid, 'EXECUTE'));
