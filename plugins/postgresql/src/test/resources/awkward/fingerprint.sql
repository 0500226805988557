-- Prints the content, the schema and the privileges, in a form that all major versions share.
\set ON_ERROR_STOP on
\set QUIET on
\pset tuples_only on
\pset format unaligned
\connect awkward
SET awkward.is_test = on;
SET client_encoding = 'UTF8';
SHOW TimeZone;
SHOW search_path;
\set ours 'IN (SELECT oid FROM pg_namespace WHERE nspname IN (''public'', ''Odd schema''))'
SELECT format('SELECT %L, md5(t::text), left(t::text, 60) FROM ONLY %s t ORDER BY 2', relname, oid::regclass)
  FROM pg_class WHERE relnamespace :ours AND relkind IN ('r', 'v', 'm') AND relowner = 'awkward_owner'::regrole ORDER BY relname \gexec
-- Recovery may skip values of a sequence, but must not repeat one.
SELECT last_value <= 97, (SELECT last_value >= (SELECT max(id) FROM history) FROM history_id_seq) FROM countdown;
SELECT sequencename, data_type, increment_by, max_value, cycle FROM pg_sequences WHERE sequenceowner = 'awkward_owner' ORDER BY 1;
SELECT relname, relkind, relowner::regrole, reloptions, relrowsecurity, relreplident, pg_get_expr(relpartbound, oid), pg_get_indexdef(oid) FROM pg_class WHERE relnamespace :ours ORDER BY 1;
SELECT relname, attname, format_type(atttypid, atttypmod), attcollation::regcollation, attnotnull, attidentity, attacl, pg_get_expr(adbin, adrelid)
  FROM pg_attribute JOIN pg_class c ON c.oid = attrelid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
  WHERE relnamespace :ours AND relkind = 'r' AND attnum > 0 AND NOT attisdropped ORDER BY 1, attnum;
SELECT conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint') FROM pg_constraint WHERE connamespace :ours AND contype <> 'n' ORDER BY 1;
SELECT proname, prokind, prosecdef, proconfig, proacl, prosrc FROM pg_proc WHERE proowner = 'awkward_owner'::regrole AND proname !~ '^span' ORDER BY 1;
SELECT pg_get_triggerdef(oid), tgenabled FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1;
SELECT enum_range(NULL::vote), 'a' < 'B' COLLATE bytewise, to_tsvector('words', 'Cats'), (SELECT count(*) FROM pg_statistic_ext), (SELECT count(*) FROM pg_rewrite WHERE rulename = 'ignored');
SELECT policyname, roles, qual FROM pg_policies ORDER BY 1;
SELECT defaclrole::regrole, defaclacl FROM pg_default_acl;
SELECT rolname, has_table_privilege(oid, 'history', 'SELECT'), has_table_privilege(oid, 'history', 'DELETE'), has_schema_privilege(oid, 'Odd schema', 'USAGE'),
    has_database_privilege(oid, 'awkward', 'CONNECT'), has_database_privilege(oid, 'awkward', 'CONNECT WITH GRANT OPTION'),
    pg_has_role(oid, 'awkward_owner', 'MEMBER'), pg_has_role(oid, 'awkward reader', 'MEMBER WITH ADMIN OPTION')
  FROM pg_roles WHERE rolname ~ '^awkward' ORDER BY 1;
