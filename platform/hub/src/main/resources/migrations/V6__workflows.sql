-- The workflows that administrators have added. The built-in ones are in the hub's jar.
CREATE TABLE workflows (
  name VARCHAR(40) NOT NULL PRIMARY KEY,
  source_text MEDIUMTEXT NOT NULL
);

-- A run has the number of its ticket. Only the replica with the current lease_token changes its progress.
CREATE TABLE runs (
  ticket BIGINT NOT NULL PRIMARY KEY,
  id VARCHAR(36) NOT NULL,
  workflow_name VARCHAR(40) NOT NULL,
  source_text MEDIUMTEXT NOT NULL,
  requester VARCHAR(255) NOT NULL,
  account_id VARCHAR(36) NOT NULL,
  shown_parameters MEDIUMTEXT NOT NULL,
  plan_json MEDIUMTEXT NOT NULL,
  state VARCHAR(32) NOT NULL,
  progress MEDIUMTEXT NOT NULL,
  -- Parameters, results and the journal, encrypted. Empty once the run can't continue.
  sealed MEDIUMTEXT NOT NULL,
  cancelled_by VARCHAR(255) NOT NULL,
  -- The time of the backup, if the store was restored before the run had ended for good.
  restored_from BIGINT,
  -- Null once nothing is left to do.
  due_at BIGINT,
  wakes BIGINT NOT NULL,
  lease_owner VARCHAR(36) NOT NULL,
  lease_token BIGINT NOT NULL
);
CREATE INDEX runs_by_due_time ON runs (due_at);

-- The databases and plugins that a run is changing. The key is a digest of cluster, project and name.
CREATE TABLE run_locks (
  target VARCHAR(64) NOT NULL PRIMARY KEY,
  ticket BIGINT NOT NULL
);
CREATE INDEX run_locks_by_ticket ON run_locks (ticket);
