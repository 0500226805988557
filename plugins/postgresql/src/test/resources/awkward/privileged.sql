-- Objects that only a superuser can create, and that their owners could not restore.
\set ON_ERROR_STOP on
\connect awkward
SET awkward.is_test = on;
SET client_encoding = 'UTF8';
CREATE SCHEMA closed;
CREATE FUNCTION closed.absolute(int) RETURNS int IMMUTABLE LANGUAGE internal AS 'int4abs';
CREATE FUNCTION closed.tight(int) RETURNS int LEAKPROOF RETURN $1;
CREATE FUNCTION closed.quiet() RETURNS int SECURITY DEFINER SET log_statement = none SET app.tenant = 'a' RETURN 1;
REVOKE ALL ON ALL FUNCTIONS IN SCHEMA closed FROM PUBLIC;
CREATE AGGREGATE closed.mean (numeric) (sfunc = numeric_avg_accum, stype = internal, finalfunc = numeric_avg);
CREATE TABLE closed."größe" (id serial PRIMARY KEY CHECK (closed.absolute(id) = closed.quiet()), name noted REFERENCES watched);
INSERT INTO closed."größe" (name) VALUES ('one');
ALTER TABLE closed."größe" OWNER TO awkward_lead, ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
REVOKE ALL ON closed."größe" FROM awkward_lead;
CREATE VIEW closed.grouped AS SELECT id, name FROM closed."größe" GROUP BY id;
CREATE TABLE closed.future PARTITION OF sales FOR VALUES FROM ('2040-01-01') TO (MAXVALUE);
CREATE TABLE closed.typed OF pair;
ALTER TABLE closed.typed OWNER TO pg_database_owner;
CREATE EXTENSION file_fdw SCHEMA closed;
CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;
CREATE FOREIGN TABLE closed.file (id serial) SERVER files OPTIONS (filename '/dev/null');
CREATE FOREIGN DATA WRAPPER nothing;
CREATE SERVER nowhere FOREIGN DATA WRAPPER nothing;
CREATE USER MAPPING FOR awkward_lead SERVER nowhere;
CREATE FOREIGN TABLE closed.remote (labels noted[] DEFAULT '{foreign}') SERVER nowhere;
CREATE CAST (vote AS int) WITH INOUT;
CREATE PUBLICATION some_rows FOR TABLE history WHERE (id > 1);
SELECT lo_from_bytea(4711, 'large');
ALTER LARGE OBJECT 4711 OWNER TO awkward_lead;
GRANT SELECT ON LARGE OBJECT 4711 TO "awkward reader";
CREATE FUNCTION noting_ddl() RETURNS event_trigger LANGUAGE plpgsql AS $$BEGIN PERFORM public.note('event trigger'); END$$;
ALTER FUNCTION noting_ddl OWNER TO awkward_owner;
CREATE EVENT TRIGGER noting_ddl ON ddl_command_end EXECUTE FUNCTION noting_ddl();
COMMENT ON EVENT TRIGGER noting_ddl IS 'Its function belongs to a user.';
