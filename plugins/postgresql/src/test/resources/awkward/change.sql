-- These changes follow the first copy, so they arrive through the WAL.
\set ON_ERROR_STOP on
\connect awkward
SET awkward.is_test = on;
UPDATE "all ""types""?" SET bo = NOT bo;
DELETE FROM keyless WHERE f < 1;
INSERT INTO keyless VALUES (7654321);
INSERT INTO history (n) VALUES (3);
INSERT INTO watched VALUES ('two', 'two');
