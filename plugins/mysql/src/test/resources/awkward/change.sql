-- These changes follow the first copy, so they arrive through the binary log.
SET NAMES utf8mb4;
USE awkward;
DELETE FROM keyless WHERE f = 1234568;
INSERT INTO keyless VALUES (7654321);
INSERT INTO votes VALUES (5, '🤷', '🍎,🍐');
UPDATE documents SET j = JSON_SET(j, '$.tax', 0.190) WHERE id = 4;
ALTER TABLE history ADD later FLOAT DEFAULT 1234567;
INSERT INTO history (id) VALUES (2);
INSERT INTO watched VALUES (2);
