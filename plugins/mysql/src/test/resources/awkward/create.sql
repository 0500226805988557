-- Every data type with its extreme values, and every kind of schema object.
SET NAMES utf8mb4;
SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+05:45';
CREATE DATABASE awkward CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
USE awkward;

CREATE TABLE plain (
  id BIGINT UNSIGNED AUTO_INCREMENT PRIMARY KEY, ti TINYINT, si SMALLINT(4) ZEROFILL, mi MEDIUMINT, bi BIGINT, de DECIMAL(65, 30), db DOUBLE, b1 BIT(1), b64 BIT(64),
  da DATE, tm TIME(6), dt DATETIME(6), ts TIMESTAMP(6) NULL ON UPDATE CURRENT_TIMESTAMP(6), yr YEAR,
  ch CHAR(4), vc VARCHAR(60), tx LONGTEXT, l1 VARCHAR(9) CHARSET latin1, u16 VARCHAR(9) CHARSET utf16, bn BINARY(4), bl LONGBLOB,
  en ENUM('', '2', '1', 'it''s'), st SET('a', 'b', '3'), ge GEOMETRY SRID 4326,
  hidden INT INVISIBLE DEFAULT 7, doubled INT AS (ti * 2) STORED, size INT AS (LENGTH(vc)) VIRTUAL,
  KEY (vc(10) DESC) INVISIBLE, KEY ((ti + 1)), FULLTEXT (vc)) COMMENT 'größe';
INSERT INTO plain (id, ti, si, mi, bi, de, db, b1, b64, da, tm, dt, ts, yr, ch, vc, tx, l1, u16, bn, bl, en, st, ge, hidden) VALUES
  (0, -128, 0, -8388608, -9223372036854775808, -99999999999999999999999999999999999.999999999999999999999999999999, -1.7976931348623157e308, 0, 0,
    '0000-00-00', '-838:59:59', '1000-01-01', '1970-01-01 05:45:01', 0, '', '', '', '', '', '', '', '2', '', NULL, 0),
  (1, 127, 65535, 8388607, 9223372036854775807, 0.000000000000000000000000000001, 4.9e-324, 1, ~0,
    '2024-02-31', '838:59:59', '9999-12-31 23:59:59.999999', '2038-01-19 08:59:07.999999', 2155, '😀 ', 'NULL \' " \\ \0 \Z \t \r\nDELIMITER ;;\n */;;\n',
    REPEAT('é', 600000), x'8190e9ff', '𝄞', x'00275c', REPEAT(x'00ff0d0a', 300000), 'it''s', 'a,3', ST_GeomFromText('POINT(-89.1 179.9)', 4326), NULL);
INSERT INTO plain (id) VALUES (2), (90);
DELETE FROM plain WHERE id = 90;

-- Without DOUBLE and ENUM, mysqldump writes these values itself.
CREATE TABLE standard AS SELECT id, ti, si, mi, bi, de, b1, b64, da, tm, dt, ts, yr, ch, vc, tx, l1, u16, bn, bl, st, ge FROM plain;

-- The same values in a table whose FLOAT columns mysqldump would round.
CREATE TABLE `odd ``name``. 表?` LIKE plain;
ALTER TABLE `odd ``name``. 表?` ADD f FLOAT, ADD `f 2` FLOAT(9, 3);
INSERT INTO `odd ``name``. 表?` (id, ti, si, mi, bi, de, db, b1, b64, da, tm, dt, ts, yr, ch, vc, tx, l1, u16, bn, bl, en, st, ge, hidden, f, `f 2`)
  SELECT id, ti, si, mi, bi, de, db, b1, b64, da, tm, dt, ts, yr, ch, vc, tx, l1, u16, bn, bl, en, st, ge, hidden, 1234567, 123456.789 FROM plain;
CREATE TABLE keyless (f FLOAT);
INSERT INTO keyless VALUES (1234567), (1234568), (12345.67), (3.402823466e38), (-1.175494351e-38), (1e-45), ('-0'), (NULL), (NULL);
CREATE TABLE Keyless AS SELECT 1 AS n;
CREATE TABLE këyless AS SELECT 2 AS n;
CREATE TABLE signed_zero AS SELECT -0e0 AS d;
CREATE TABLE blank_member (e ENUM('a', ''));
INSERT INTO blank_member VALUES ('invalid'), (2);
CREATE TABLE empty_table (f FLOAT PRIMARY KEY);
CREATE TABLE asian (id INT PRIMARY KEY, japanese VARCHAR(9) CHARSET cp932, chinese VARCHAR(9) CHARSET gbk);
INSERT INTO asian VALUES (1, x'8790ed40955c', x'bf5ca140');
CREATE TABLE votes (id INT PRIMARY KEY, vote ENUM('👍', '👎', '?', 'a''b\\', '🤷') NOT NULL DEFAULT '👎', tags SET('🍎', '🍐', 'x') DEFAULT '🍐,x');
INSERT INTO votes VALUES (1, '👍', '🍎'), (2, '👎', '🍐,x'), (3, '?', NULL), (4, 'invalid', '');
CREATE TABLE expressions (id INT PRIMARY KEY, literal VARCHAR(9) DEFAULT '🙂', computed VARCHAR(9) DEFAULT (CONCAT('é', '🙂')),
  marked VARCHAR(20) AS (CONCAT(literal, '🎉')) STORED, CONSTRAINT no_frown CHECK (literal <> '🙁'), CONSTRAINT unenforced CHECK (id < 0) NOT ENFORCED);
INSERT INTO expressions (id) VALUES (1);

CREATE TABLE documents (id INT AUTO_INCREMENT PRIMARY KEY, j JSON);
INSERT INTO documents (j) VALUES (NULL), ('null'), ('{"😀": ["a\\n\\"\'\\\\", 1, 1.0, true, {}], "": 18446744073709551615}'),
  (JSON_OBJECT('price', 1234.123456789012345678, 'a "b".*', JSON_ARRAY(1.50, JSON_OBJECT('', TIMESTAMP '2026-01-02 03:04:05.6')))),
  (JSON_ARRAY(DATE '2026-01-02', TIME '-23:00:01.5', x'00ff')), (CAST(1.10 AS JSON)), (JSON_ARRAY(CAST(123456.20 AS DECIMAL(8, 2)))),
  (JSON_ARRAY(CAST(5 AS UNSIGNED), CAST(7 AS DECIMAL(3)), 5000000000)), ('["a long text"]');
UPDATE documents SET j = JSON_SET(j, '$[0]', 'short') WHERE id = 9;
INSERT INTO documents (j) SELECT JSON_ARRAY(CAST(1 AS DECIMAL(65, 30)) / 3);
INSERT INTO documents (j) WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 300) SELECT JSON_OBJECT('x', SQRT(i) / 7) FROM n;

CREATE TABLE parts (id INT PRIMARY KEY, f FLOAT) ROW_FORMAT = COMPRESSED
  PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (10), PARTITION high VALUES LESS THAN MAXVALUE);
INSERT INTO parts VALUES (1, 0.1), (11, 16777215);
CREATE TABLE history (id INT PRIMARY KEY, dropped INT, old_name INT, parent INT, FOREIGN KEY (parent) REFERENCES votes (id) ON DELETE CASCADE);
INSERT INTO history VALUES (1, 2, 3, 1);
ALTER TABLE history DROP dropped, ADD added INT DEFAULT 5 FIRST;
ALTER TABLE history RENAME COLUMN old_name TO new_name, ALTER added SET DEFAULT 6;
/*!80400 SET restrict_fk_on_non_standard_key = OFF */;
CREATE TABLE loose (id INT PRIMARY KEY, kind INT, parent INT, KEY (kind), FOREIGN KEY (parent) REFERENCES loose (kind));
ALTER DATABASE COLLATE latin1_bin;
CREATE TRIGGER older BEFORE DELETE ON parts FOR EACH ROW DO 1;
ALTER DATABASE COLLATE utf8mb4_bin;

SET sql_mode = 'ANSI_QUOTES,PIPES_AS_CONCAT';
DELIMITER //
CREATE FUNCTION greet (name TEXT) RETURNS TEXT DETERMINISTIC BEGIN
  -- This comment belongs to the function.
  RETURN /* So does this one. */ '👋' || name;
END//
CREATE PROCEDURE count_votes (OUT n INT) SQL SECURITY INVOKER COMMENT 'counts' SELECT COUNT(*) INTO n FROM "votes"//
CREATE PROCEDURE unfinished () DO 1 -- The body ends in this comment.
//
CREATE TRIGGER second BEFORE INSERT ON keyless FOR EACH ROW BEGIN /* It's doubled. */ SET NEW.f = NEW.f * 2; END//
CREATE TRIGGER zeroth BEFORE INSERT ON keyless FOR EACH ROW PRECEDES second SET NEW.f = NEW.f + LENGTH('🙂')//
CREATE TRIGGER commented BEFORE UPDATE ON history FOR EACH ROW BEGIN
  /* It's a comment; with a semicolon. */
  SET NEW.added = 8; -- So is this.
END//
-- A migration that sends several statements in one request leaves a semicolon in each body.
CREATE TRIGGER migrated BEFORE INSERT ON history FOR EACH ROW SET NEW.new_name = 1; CREATE TRIGGER migrated_too BEFORE UPDATE ON parts FOR EACH ROW SET NEW.f = 1;
CREATE EVENT yearly ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DELETE FROM history; DO 1//
DELIMITER ;
SET sql_mode = DEFAULT;
CREATE VIEW upvotes AS SELECT id, vote FROM votes WHERE vote = '👍' WITH CHECK OPTION;
CREATE SQL SECURITY INVOKER VIEW greetings AS SELECT greet(vote) AS greeting FROM upvotes;

CREATE ROLE awkward_reader;
GRANT SELECT (id), UPDATE (vote) ON votes TO awkward_reader;
GRANT EXECUTE ON FUNCTION greet TO awkward_reader;
CREATE USER 'awkward ü'@'10.%' DEFAULT ROLE awkward_reader REQUIRE SSL WITH MAX_USER_CONNECTIONS 3 ACCOUNT LOCK ATTRIBUTE '{"team": "a"}';
GRANT INSERT ON awkward.* TO 'awkward ü'@'10.%' WITH GRANT OPTION;

-- The owner's code. It fails, which the status variable Com_signal counts, if it runs as another account.
CREATE USER awkward_owner ACCOUNT LOCK;
GRANT ALL ON awkward.* TO awkward_owner;
DELIMITER //
CREATE DEFINER = awkward_owner FUNCTION note () RETURNS INT DETERMINISTIC SQL SECURITY INVOKER BEGIN
  DECLARE message TEXT DEFAULT CONCAT('note ran as ', CURRENT_USER());
  IF CURRENT_USER() <> 'awkward_owner@%' THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = message; END IF;
  RETURN 1;
END//
DELIMITER ;
CREATE TABLE watched (n INT PRIMARY KEY);
CREATE DEFINER = awkward_owner TRIGGER noting BEFORE INSERT ON watched FOR EACH ROW DO note();
CREATE DEFINER = awkward_owner TRIGGER noting_floats BEFORE INSERT ON parts FOR EACH ROW DO note();
CREATE DEFINER = awkward_owner SQL SECURITY INVOKER VIEW watching AS SELECT note() AS n FROM watched WHERE n = note();
CREATE DEFINER = awkward_owner EVENT noting ON SCHEDULE EVERY 1 YEAR STARTS '2037-01-01' DO DO note();
INSERT INTO watched VALUES (1);
