-- Prints the content, the schema and the privileges. The last queries, whose rows start with "account", are about the server and not the database.
SET NAMES utf8mb4;
SET time_zone = '+00:00', information_schema_stats_expiry = 0, sql_mode = '';
USE awkward;
CHECKSUM TABLE plain, standard, Keyless, këyless, signed_zero, blank_member, loose, keyless, empty_table, asian, votes, expressions, parts, history, watched;
SELECT id, da, ts, HEX(vc), SHA2(tx, 256), SHA2(bl, 256), hidden FROM plain ORDER BY id;
-- This table's CHECKSUM differs between release series.
SELECT id, ti, si, mi, bi, de, db, HEX(b1), HEX(b64), da, tm, dt, ts, yr, HEX(ch), HEX(vc), SHA2(tx, 256), HEX(l1), HEX(u16), HEX(bn), SHA2(bl, 256), en + 0, st, HEX(ge), hidden,
  doubled, size, f * 1e0, `f 2` * 1e0 FROM `odd ``name``. 表?` ORDER BY id;
SELECT f * 1e0 FROM keyless ORDER BY 1;
SELECT id, j, JSON_TYPE(j->'$[0]'), JSON_TYPE(j->'$[1]'), JSON_TYPE(j->'$[2]'), JSON_TYPE(j->'$.price'), JSON_TYPE(j->'$."a \\"b\\".*"[1].""') FROM documents ORDER BY id;
SELECT id, vote, tags, DEFAULT(vote), DEFAULT(tags) FROM votes ORDER BY id;
SELECT *, DEFAULT(literal) FROM expressions;
SELECT * FROM greetings;
SHOW CREATE DATABASE awkward;
SELECT auto_increment FROM information_schema.tables WHERE table_schema = 'awkward' AND table_name = 'plain';
SHOW CREATE TABLE parts;
SHOW CREATE TABLE history;
SELECT constraint_name, HEX(check_clause) FROM information_schema.check_constraints WHERE constraint_schema = 'awkward' ORDER BY 1;
SELECT table_name, table_type, table_collation, table_comment FROM information_schema.tables WHERE table_schema = 'awkward' ORDER BY 1;
SELECT table_name, column_name, column_type, collation_name, is_nullable, extra, HEX(column_default), HEX(generation_expression) FROM information_schema.columns WHERE table_schema = 'awkward' ORDER BY 1, ordinal_position;
SELECT table_name, index_name, column_name, non_unique, is_visible FROM information_schema.statistics WHERE table_schema = 'awkward' ORDER BY 1, 2, seq_in_index;
SELECT table_name, definer, security_type, check_option FROM information_schema.views WHERE table_schema = 'awkward' ORDER BY 1;
SELECT routine_name, definer, security_type, sql_mode, routine_comment, routine_definition FROM information_schema.routines WHERE routine_schema = 'awkward' ORDER BY 1;
SELECT trigger_name, action_order, definer, sql_mode, collation_connection, database_collation, TRIM(';' FROM action_statement) FROM information_schema.triggers WHERE trigger_schema = 'awkward' ORDER BY 1;
SELECT event_name, definer, time_zone, starts, status = 'DISABLED', TRIM(';' FROM event_definition) FROM information_schema.events WHERE event_schema = 'awkward' ORDER BY 1;
SELECT 'account', user, host, ssl_type, max_user_connections, account_locked, user_attributes FROM mysql.user WHERE user LIKE 'awkward%' ORDER BY user;
SELECT 'account', user, default_role_user FROM mysql.default_roles WHERE user LIKE 'awkward%';
SELECT 'account', user, insert_priv, grant_priv FROM mysql.db WHERE user LIKE 'awkward%' ORDER BY user;
SELECT 'account', user, column_name, column_priv FROM mysql.columns_priv WHERE db = 'awkward' ORDER BY column_name;
SELECT 'account', user, routine_name, proc_priv FROM mysql.procs_priv WHERE db = 'awkward';
