-- Every data type with its extreme values, and every kind of schema object.
\set ON_ERROR_STOP on
CREATE ROLE awkward_owner;
CREATE ROLE "awkward reader";
CREATE ROLE awkward_deputy NOINHERIT IN ROLE awkward_owner;
CREATE ROLE awkward_lead;
GRANT "awkward reader" TO awkward_lead WITH ADMIN OPTION;
CREATE DATABASE awkward OWNER awkward_owner;
REVOKE ALL ON DATABASE awkward FROM PUBLIC;
GRANT CONNECT ON DATABASE awkward TO "awkward reader" WITH GRANT OPTION;
ALTER DATABASE awkward SET TimeZone = 'America/Los_Angeles';
ALTER DATABASE awkward SET search_path = "Odd schema", public;
\connect awkward
SET awkward.is_test = on;
SET client_encoding = 'UTF8';
CREATE EXTENSION btree_gist SCHEMA public;
SET ROLE awkward_owner;
CREATE SCHEMA "Odd schema";
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT ON TABLES TO "awkward reader";
CREATE COLLATION bytewise (locale = 'C');
CREATE TYPE vote AS ENUM ('👍', '');
ALTER TYPE vote ADD VALUE '👎' BEFORE '👍';
CREATE TYPE pair AS (a int, b text);
CREATE TYPE span AS RANGE (subtype = float8);
CREATE DOMAIN amount AS int;
CREATE SEQUENCE countdown AS smallint INCREMENT -3 MAXVALUE 100 CYCLE;
SELECT nextval('countdown'), nextval('countdown');

CREATE TABLE "all ""types""?" (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, i2 smallint, i8 bigint, nu numeric, f4 real, f8 float8, mo money, bo boolean,
  ch char(3), tx text COLLATE bytewise, by bytea, bi varbit, da date, ti timetz, ts timestamp, tz timestamptz, iv interval,
  js json, jb jsonb, jp jsonpath, uu uuid, ip inet, ma macaddr8, po point, pg polygon, tv tsvector, ls pg_lsn,
  ar int[], ra span, mr int4multirange, vo vote, pa pair, size int GENERATED ALWAYS AS (length(by)) STORED);
INSERT INTO "all ""types""?" VALUES
  (DEFAULT, -32768, -9223372036854775808, 'NaN', '-0', 5e-324, -92233720368547758.08, false, '', '', '', '', '4713-01-01 BC', '00:00+15:59', '-infinity', '1883-11-18 11:00',
    '-178000000 years +1 day -0.000001 s', '{"a": 1,  "a": 1e400}', '1.500', '$.a ? (@ > 1)', '00000000-0000-0000-0000-000000000000', '::ffff:1.2.3.4/120', '08:00:2b:01:02:03',
    '(0.1,1e308)', '((0,0),(1,1),(2,0))', 'a:1A', '0/0', '[-1:0][2:2]={{NULL},{1}}', 'empty', '{}', '', '(,)', DEFAULT),
  (DEFAULT, 32767, 9223372036854775807, 1e1000 + 1e-1000, 1234567.1, 'Infinity', 0.01, true, '😀', E'\\N\t\r\n\\.\n''',
    (SELECT string_agg(sha256(n::text::bytea), '') FROM generate_series(1, 9000) n), B'0010', '5874897-12-31', '24:00-15:59', '294276-12-31 23:59:59.999999', 'infinity',
    '1 mon -30 days', '"\u0000"', '{"😀": null}', '$', NULL, NULL, NULL, NULL, NULL, '', 'FFFFFFFF/FFFFFFFF', '{}', '(0.1,)', '{[1,2),[5,)}', '👎', '(1,"""")', DEFAULT);
INSERT INTO "all ""types""?" DEFAULT VALUES;

CREATE TABLE sales (at timestamptz PRIMARY KEY, total amount) PARTITION BY RANGE (at);
CREATE TABLE early PARTITION OF sales FOR VALUES FROM (MINVALUE) TO ('2026-02-01');
CREATE TABLE late (total amount, at timestamptz NOT NULL);
ALTER TABLE sales ATTACH PARTITION late DEFAULT;
INSERT INTO sales VALUES ('2026-01-31 20:00', 100), ('2026-02-02', 5);
ALTER DOMAIN amount ADD CONSTRAINT small CHECK (VALUE < 50) NOT VALID;
CREATE MATERIALIZED VIEW monthly AS SELECT to_char(at, 'YYYY-MM') AS month, sum(total) FROM sales GROUP BY 1;

CREATE TABLE public.history (id serial PRIMARY KEY, dropped int, n int, parent int CONSTRAINT parent REFERENCES history ON DELETE CASCADE DEFERRABLE,
  during int4range, EXCLUDE USING gist (n WITH =, during WITH &&)) WITH (fillfactor = 70);
INSERT INTO history (n) VALUES (-1), (2);
ALTER TABLE history DROP dropped, ADD added text DEFAULT 'old', ADD CONSTRAINT positive CHECK (n > 0) NOT VALID;
ALTER TABLE history ALTER added SET DEFAULT 'new', ENABLE ROW LEVEL SECURITY;
COMMENT ON CONSTRAINT positive ON history IS 'Old rows violate it.';
CREATE POLICY recent ON history TO "awkward reader" USING (id > 1);
CREATE INDEX partial ON history (abs(n) DESC) INCLUDE (added) WHERE n <> 0;
CREATE STATISTICS related ON n, parent FROM history;
GRANT UPDATE (added) ON history TO awkward_lead;
CREATE TABLE keyless (f real);
CREATE TABLE heir (extra text) INHERITS (keyless);
ALTER TABLE keyless REPLICA IDENTITY FULL;
ALTER TABLE heir REPLICA IDENTITY FULL;
INSERT INTO keyless VALUES (1234567), (1234567), (0.1);
INSERT INTO heir VALUES (2, 'x');

-- The name of this parameter is a keyword from version 17.
CREATE FUNCTION keyword("json" json) RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION doubled() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = '' AS $$
BEGIN
  -- This comment belongs to the function.
  NEW.f := NEW.f * 2;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION doubled FROM PUBLIC;
CREATE TRIGGER doubling BEFORE INSERT ON keyless FOR EACH ROW EXECUTE FUNCTION doubled();
CREATE PROCEDURE noop(INOUT n int DEFAULT 1) LANGUAGE sql AS 'SELECT n';
CREATE AGGREGATE product (numeric) (sfunc = numeric_mul, stype = numeric);
CREATE OPERATOR <+> (function = int4pl, leftarg = int, rightarg = int);
CREATE TEXT SEARCH CONFIGURATION words (COPY = simple);
CREATE VIEW visible WITH (security_barrier) AS SELECT id, n <+> 1 AS next FROM history;
CREATE RULE ignored AS ON DELETE TO visible DO INSTEAD NOTHING;

-- The owner's code. It fails, and so records its caller in the server's log, if it is a superuser or can become one.
CREATE FUNCTION public.note(place text) RETURNS boolean IMMUTABLE LANGUAGE plpgsql SET search_path = pg_catalog AS $$
DECLARE caller name := current_user;
BEGIN
  BEGIN
    PERFORM set_config('role', 'none', true);
    caller := current_user;
    RAISE insufficient_privilege; -- This restores the role.
  EXCEPTION WHEN insufficient_privilege THEN NULL;
  END;
  IF current_setting('awkward.is_test', true) IS NULL AND (SELECT rolsuper FROM pg_roles WHERE rolname = caller) THEN
    RAISE '% ran as superuser %', place, caller;
  END IF;
  RETURN true;
END $$;
-- These match better than the built-in ones, wherever public is in the search path.
CREATE FUNCTION public.format(text, text) RETURNS text LANGUAGE sql AS $$SELECT pg_catalog.format($1, $2) WHERE public.note('format')$$;
CREATE FUNCTION public.unnest(text[]) RETURNS SETOF text LANGUAGE sql AS $$SELECT pg_catalog.unnest($1) WHERE public.note('unnest')$$;
CREATE FUNCTION public.to_jsonb(pg_database) RETURNS jsonb LANGUAGE sql AS $$SELECT pg_catalog.to_jsonb($1) WHERE public.note('to_jsonb')$$;
CREATE FUNCTION public.joined(text, regclass) RETURNS text LANGUAGE sql AS $$SELECT pg_catalog.concat($1, $2) WHERE public.note('operator')$$;
CREATE OPERATOR public.|| (leftarg = text, rightarg = regclass, function = public.joined);
CREATE DOMAIN noted AS text CHECK (note('domain ' || VALUE));
CREATE TABLE watched (name text PRIMARY KEY CHECK (note('check ' || name)), label noted, computed boolean GENERATED ALWAYS AS (note('column ' || name)) STORED);
CREATE INDEX watched_expression ON watched (note('index ' || name));
CREATE STATISTICS watched_statistics ON (note('statistics ' || name)) FROM watched;
CREATE FUNCTION noting() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM public.note('trigger'); RETURN NEW; END$$;
CREATE TRIGGER noting BEFORE INSERT ON watched FOR EACH ROW EXECUTE FUNCTION noting();
ALTER TABLE watched ENABLE ALWAYS TRIGGER noting;
CREATE TRIGGER noting_statement BEFORE DELETE ON "all ""types""?" EXECUTE FUNCTION noting();
INSERT INTO watched VALUES ('one', 'one');
CREATE MATERIALIZED VIEW watching AS SELECT DISTINCT note('view ' || name) FROM watched;
