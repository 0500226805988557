-- Puts a value that starts with PLANTED into each place where a server keeps old values.
CREATE DATABASE shop;
USE shop;
CREATE USER app IDENTIFIED BY 'first of production';
ALTER USER app IDENTIFIED BY 'second of production' RETAIN CURRENT PASSWORD;
ALTER USER root IDENTIFIED BY 'previous admin';
ALTER USER root IDENTIFIED BY 'admin secret' RETAIN CURRENT PASSWORD;
CREATE USER passwordless;
GRANT ALL ON shop.* TO app;
CREATE SERVER other FOREIGN DATA WRAPPER mysql OPTIONS (HOST 'other.invalid', USER 'u', PASSWORD 'PLANTEDserver');
CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'source.invalid', SOURCE_USER = 'u', SOURCE_PASSWORD = 'PLANTEDchannel';

CREATE TABLESPACE shared;
CREATE TABLE people (id INT PRIMARY KEY, email VARCHAR(60) UNIQUE, story TEXT, dropped VARCHAR(60), weight FLOAT, FULLTEXT (story));
CREATE TABLE visits (email VARCHAR(60), FOREIGN KEY (email) REFERENCES people (email) ON UPDATE CASCADE) TABLESPACE shared;
CREATE TABLE audit (old VARCHAR(60)) TABLESPACE innodb_system;
CREATE TABLE notes (id INT PRIMARY KEY, note VARCHAR(60), dropped VARCHAR(60));
CREATE TABLE tokens (token VARCHAR(60));
CREATE TABLE ticks (n INT);
INSERT INTO people VALUES (1, 'PLANTEDone', REPEAT('PLANTEDstory ', 3000), 'PLANTEDcolumn', 1234567), (2, 'PLANTEDtwo', 'PLANTEDword', NULL, NULL);
INSERT INTO visits VALUES ('PLANTEDone');
INSERT INTO audit VALUES ('PLANTEDdeleted');
DELETE FROM audit;
INSERT INTO notes VALUES (1, 'PLANTEDnote', 'PLANTEDinstant');
INSERT INTO tokens VALUES ('PLANTEDtoken');
ALTER TABLE people DROP dropped;
ALTER TABLE notes DROP dropped;
ANALYZE TABLE notes UPDATE HISTOGRAM ON note;

CREATE DEFINER = app TRIGGER remember BEFORE UPDATE ON people FOR EACH ROW INSERT INTO audit VALUES (OLD.email);
CREATE TRIGGER earlier BEFORE UPDATE ON people FOR EACH ROW PRECEDES remember SET NEW.story = CONCAT(OLD.story, 'ü');
CREATE TRIGGER of_dropped BEFORE INSERT ON tokens FOR EACH ROW DO 1;
CREATE DEFINER = app VIEW emails AS SELECT email FROM people;
CREATE DEFINER = app EVENT tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO ticks VALUES (1);

SET GLOBAL log_output = 'TABLE', GLOBAL general_log = ON;
DO 'PLANTEDlog';
SET GLOBAL general_log = OFF;
XA START 'open', 'branch';
INSERT INTO notes VALUES (2, 'PLANTEDprepared');
XA END 'open', 'branch';
XA PREPARE 'open', 'branch';
