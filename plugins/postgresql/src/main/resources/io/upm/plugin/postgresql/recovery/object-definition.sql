-- Prints the definitions of the objects besides tables, with the original names of all that they refer to.
CREATE FUNCTION pg_temp.options(options text[], prefix text = '') RETURNS text LANGUAGE sql AS $$
  SELECT string_agg(format('%s%I = %L', prefix, option_name, option_value), ', ') FROM pg_options_to_table(options) $$;

-- From version 18, NOT NULL is a constraint with a name.
CREATE FUNCTION pg_temp.columns(relation oid) RETURNS text LANGUAGE sql AS $$
  SELECT string_agg(concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod), 'COLLATE ' || nullif(attcollation, typcollation)::regcollation,
    'GENERATED ALWAYS AS (' || pg_get_expr(adbin, adrelid) || CASE attgenerated WHEN 's' THEN ') STORED' WHEN 'v' THEN ') VIRTUAL' END,
    CASE WHEN attnotnull AND current_setting('server_version_num')::int < 180000 THEN 'NOT NULL' END), ', ' ORDER BY attnum)
  FROM pg_attribute JOIN pg_type t ON t.oid = atttypid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum) WHERE attrelid = relation AND attnum > 0 $$;

CREATE FUNCTION pg_temp.sequence_options(sequence oid) RETURNS text LANGUAGE sql AS $$
  SELECT format('INCREMENT %s MINVALUE %s MAXVALUE %s START %s CACHE %s %s CYCLE', seqincrement, seqmin, seqmax, seqstart, seqcache, CASE WHEN NOT seqcycle THEN 'NO' END)
  FROM pg_sequence WHERE seqrelid = sequence $$;

CREATE FUNCTION pg_temp.create_sequence(sequence regclass) RETURNS text LANGUAGE sql AS $$
  SELECT format('CREATE %s SEQUENCE %s AS %s %s', CASE relpersistence WHEN 'u' THEN 'UNLOGGED' END, sequence, seqtypid::regtype, pg_temp.sequence_options(oid))
  FROM pg_sequence JOIN pg_class ON oid = seqrelid WHERE oid = sequence $$;

CREATE FUNCTION pg_temp.set_value(sequence regclass) RETURNS text LANGUAGE plpgsql AS $$
DECLARE state record;
BEGIN
  EXECUTE format('SELECT last_value, is_called FROM %s', sequence) INTO state;
  RETURN format('SELECT pg_catalog.setval(%L, %L, %L)', sequence, state.last_value, state.is_called);
END $$;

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

CREATE FUNCTION pg_temp.create_aggregate(p pg_proc) RETURNS text LANGUAGE sql AS $$
  SELECT format('CREATE AGGREGATE %s.%I (%s) (%s)', p.pronamespace::regnamespace, p.proname, coalesce(nullif(pg_get_function_arguments(p.oid), ''), '*'), concat_ws(', ',
    'sfunc = ' || aggtransfn, 'stype = ' || aggtranstype::regtype, 'sspace = ' || nullif(aggtransspace, 0), 'initcond = ' || quote_literal(agginitval),
    'finalfunc = ' || nullif(aggfinalfn::oid, 0)::regproc, 'finalfunc_extra = ' || aggfinalextra, 'finalfunc_modify = ' || (modes ->> aggfinalmodify::text),
    'combinefunc = ' || nullif(aggcombinefn::oid, 0)::regproc, 'serialfunc = ' || nullif(aggserialfn::oid, 0)::regproc, 'deserialfunc = ' || nullif(aggdeserialfn::oid, 0)::regproc,
    'msfunc = ' || nullif(aggmtransfn::oid, 0)::regproc, 'minvfunc = ' || nullif(aggminvtransfn::oid, 0)::regproc, 'mstype = ' || nullif(aggmtranstype, 0)::regtype,
    'msspace = ' || nullif(aggmtransspace, 0), 'minitcond = ' || quote_literal(aggminitval), 'mfinalfunc = ' || nullif(aggmfinalfn::oid, 0)::regproc,
    'mfinalfunc_extra = ' || aggmfinalextra, 'mfinalfunc_modify = ' || (modes ->> aggmfinalmodify::text), 'sortop = OPERATOR(' || nullif(aggsortop, 0)::regoper || ')',
    'parallel = ' || CASE p.proparallel WHEN 's' THEN 'safe' WHEN 'r' THEN 'restricted' END, CASE aggkind WHEN 'h' THEN 'hypothetical' END))
  FROM pg_aggregate, CAST('{"r": "read_only", "s": "shareable", "w": "read_write"}' AS jsonb) modes WHERE aggfnoid = p.oid $$;

-- A view returns together with its triggers and rules, because writes would otherwise go straight to its table.
CREATE FUNCTION pg_temp.create_view(v pg_class) RETURNS text LANGUAGE sql AS $$
  SELECT concat_ws(' ', 'CREATE', CASE v.relkind WHEN 'm' THEN 'MATERIALIZED' END, 'VIEW', v.oid::regclass, 'WITH (' || pg_temp.options(v.reloptions) || ')',
    'AS', rtrim(pg_get_viewdef(v.oid), ';'), CASE v.relkind WHEN 'm' THEN 'WITH NO DATA' END,
    (SELECT string_agg(concat('; ', definition, format('; COMMENT ON %s %s IS ', type, identity) || quote_literal(obj_description(oid, catalog::regclass::name))), '') FROM (
      SELECT tableoid, oid, pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = v.oid
      UNION ALL SELECT tableoid, oid, pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = v.oid AND ev_type <> '1'
      UNION ALL SELECT 'pg_class'::regclass, indexrelid, pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = v.oid AND indisvalid
      UNION ALL SELECT d.tableoid, oid, format('ALTER VIEW %s ALTER %I SET DEFAULT %s', v.oid::regclass, attname, pg_get_expr(adbin, v.oid))
        FROM pg_attrdef d JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE adrelid = v.oid) parts(catalog, oid, definition),
      pg_identify_object(catalog, oid, 0)))
  -- Creating such an index, default or rule can run users' code, which could change the view before its owner gets it.
  WHERE NOT EXISTS (SELECT FROM pg_depend own JOIN pg_depend d USING (classid, objid) WHERE (own.refclassid, own.refobjid, own.deptype) = ('pg_class'::regclass, v.oid, 'a')
    AND (d.refclassid = 'pg_type'::regclass OR classid = 'pg_class'::regclass AND d.refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass))) $$;

-- A temporary role creates what it can, because no default privileges apply to it. Only a trusted extension is safe in a user's schema.
CREATE FUNCTION pg_temp.definition(class oid, id oid) RETURNS TABLE (space oid, needs_superuser boolean, statement text) LANGUAGE sql ROWS 1 AS $$
  SELECT 0::oid, true, format('CREATE SCHEMA %I AUTHORIZATION %I', nspname, current_setting('upm.creator')) FROM pg_namespace WHERE class = 'pg_namespace'::regclass AND oid = id
  UNION ALL SELECT extnamespace, true, format('CREATE EXTENSION %I SCHEMA %s', extname, extnamespace::regnamespace) FROM pg_extension WHERE class = 'pg_extension'::regclass AND oid = id
    AND EXISTS (SELECT FROM pg_available_extension_versions WHERE name = extname AND trusted)
  UNION ALL SELECT typnamespace, typtype = 'r', pg_temp.create_type(t) FROM pg_type t WHERE class = 'pg_type'::regclass AND oid = id
  UNION ALL SELECT collnamespace, false, pg_temp.create_collation(c) FROM pg_collation c WHERE class = 'pg_collation'::regclass AND oid = id
  UNION ALL SELECT pronamespace, false, CASE prokind WHEN 'a' THEN pg_temp.create_aggregate(p) ELSE regexp_replace(pg_get_functiondef(oid), '^CREATE OR REPLACE', 'CREATE') END
    FROM pg_proc p WHERE class = 'pg_proc'::regclass AND oid = id
  UNION ALL SELECT relnamespace, false, CASE relkind WHEN 'S' THEN pg_temp.create_sequence(oid) || '; ' || pg_temp.set_value(oid) ELSE pg_temp.create_view(c) END
    FROM pg_class c WHERE class = 'pg_class'::regclass AND oid = id AND relkind IN ('S', 'v', 'm') $$;

-- Returns the statements that let the temporary role create an object.
CREATE FUNCTION pg_temp.grants(class oid, id oid, space oid) RETURNS text LANGUAGE sql AS $$
  WITH used(catalog, key) AS (SELECT refclassid, refobjid FROM pg_depend WHERE (classid, objid) = (class, id)
    UNION SELECT d.refclassid, d.refobjid FROM pg_depend own JOIN pg_depend d USING (classid, objid) WHERE (own.refclassid, own.refobjid) = (class, id) AND own.deptype IN ('a', 'i')),
  routine AS (SELECT p.*, lanpltrusted, lanname, lanacl FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE class = 'pg_proc'::regclass AND p.oid = id)
  SELECT concat_ws('; ', string_agg(format('GRANT %s TO %I', privilege, current_setting('upm.creator')), '; '),
    -- Some routines need a superuser. If one refers to nothing that a user could have defined, creating it runs no user's code.
    (SELECT format('ALTER ROLE %I SUPERUSER', current_setting('upm.creator')) FROM routine
      WHERE CASE prokind WHEN 'a' THEN (SELECT 'internal'::regtype IN (aggtranstype, aggmtranstype) FROM pg_aggregate WHERE aggfnoid = id) ELSE proleakproof OR NOT lanpltrusted END
        AND NOT EXISTS (SELECT FROM used WHERE catalog NOT IN ('pg_namespace'::regclass, 'pg_language'::regclass))))
  FROM (SELECT format('ALL ON SCHEMA %I', nspname) FROM pg_namespace WHERE oid = space
    UNION SELECT 'USAGE ON SCHEMA ' || schema FROM used, pg_identify_object(catalog, key, 0) WHERE schema !~ '^pg_'
    UNION SELECT 'EXECUTE ON ROUTINE ' || key::regprocedure FROM used WHERE catalog = 'pg_proc'::regclass
      AND (SELECT proacl IS NOT NULL AND (prorettype = 'trigger'::regtype OR EXISTS (SELECT FROM routine WHERE prokind = 'a')) FROM pg_proc WHERE oid = key)
    UNION SELECT 'USAGE ON TYPE ' || oid::regtype FROM used, LATERAL (SELECT oid FROM pg_type WHERE oid IN (key, (SELECT typelem FROM pg_type WHERE oid = key)) AND typacl IS NOT NULL) t
      WHERE catalog = 'pg_type'::regclass AND t.oid <> id
    UNION SELECT format('USAGE ON LANGUAGE %I', lanname) FROM routine WHERE lanpltrusted AND lanacl IS NOT NULL
    UNION SELECT format('SET ON PARAMETER %I', option_name) FROM routine, pg_options_to_table(proconfig) WHERE option_name <> 'search_path') p(privilege) $$;

CREATE TEMP TABLE definition AS
SELECT class, id, pg_describe_object(class, id, 0) AS object, (SELECT nspname FROM pg_namespace WHERE oid = space) AS schema, needs_superuser, statement,
  pg_temp.probe(class, id, 0) AS probe, CASE WHEN NOT needs_superuser THEN pg_temp.grants(class, id, space) END AS grants
FROM (SELECT * FROM (SELECT class, id FROM needed UNION SELECT class, id FROM reached WHERE sub = 0) o
  WHERE NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (class, id) AND deptype IN ('a', 'i', 'e')) OFFSET 0) o, pg_temp.definition(class, id)
WHERE statement IS NOT NULL;
ANALYZE definition;

-- What was dropped with the tables or schemas. It is created when the tables are visible, so it refers to no copy.
CREATE TEMP TABLE plan_dependent AS
SELECT d.*, (pg_identify_object(class, id, 0)).identity, array_to_string(trees, ',') AS trees,
  (SELECT id::regclass::text FROM pg_class WHERE class = 'pg_class'::regclass AND oid = id AND relkind = 'm' AND relispopulated) AS filled_view
FROM definition d JOIN reached USING (class, id) WHERE sub = 0 ORDER BY schema IS NOT NULL, id;
