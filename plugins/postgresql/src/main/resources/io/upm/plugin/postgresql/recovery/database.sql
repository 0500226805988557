-- Lists what the dump of a database needs, and what it lacks.
INSERT INTO plan_role
SELECT pg_get_userbyid(refobjid) FROM pg_shdepend JOIN pg_database d ON dbid = d.oid OR (classid, objid) = (d.tableoid, d.oid)
WHERE datname = current_database() AND refclassid = 'pg_authid'::regclass GROUP BY 1 ORDER BY 1;

INSERT INTO plan_note (text)
SELECT format('Subscription %I was not restored. Create it again if you need it.', subname)
  FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database()
UNION ALL SELECT format('Publication %I was restored without replication slots, so its consumers need a new snapshot.', pubname) FROM pg_publication
UNION ALL SELECT 'The planner has no statistics for the tables until autovacuum has analyzed them, or you run ANALYZE.';
