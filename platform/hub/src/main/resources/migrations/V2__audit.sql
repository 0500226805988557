-- Rows are only inserted. A change has two: its intent, and its outcome, which names the first in "completes".
CREATE TABLE audit_log (
  seq BIGINT NOT NULL PRIMARY KEY,
  completes BIGINT NOT NULL,
  logged_at BIGINT NOT NULL,
  user_name VARCHAR(255) NOT NULL,
  via VARCHAR(255) NOT NULL,
  address VARCHAR(255) NOT NULL,
  action_name VARCHAR(255) NOT NULL,
  cluster_name VARCHAR(255) NOT NULL,
  project_name VARCHAR(255) NOT NULL,
  object_name VARCHAR(255) NOT NULL,
  summary TEXT NOT NULL,
  diff MEDIUMTEXT NOT NULL,
  outcome VARCHAR(16) NOT NULL,
  message TEXT NOT NULL,
  row_hash VARCHAR(64) NOT NULL
);
CREATE INDEX audit_log_by_intent ON audit_log (completes, seq);
CREATE INDEX audit_log_by_object ON audit_log (object_name, project_name, seq);

-- The end of the chain. Updating its only row locks it, which orders the appends of all replicas.
CREATE TABLE audit_head (
  id SMALLINT NOT NULL PRIMARY KEY,
  seq BIGINT NOT NULL,
  row_hash VARCHAR(64) NOT NULL
);
INSERT INTO audit_head (id, seq, row_hash) VALUES (1, 0, '');
