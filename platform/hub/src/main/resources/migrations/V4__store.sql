-- Has one row. On MySQL, each transaction locks it first, so that there is one writer at a time as on SQLite.
CREATE TABLE store_state (
  id SMALLINT NOT NULL PRIMARY KEY,
  -- Empty until the store is first used. A restore changes it, which locks out the replicas that ran before.
  generation VARCHAR(64) NOT NULL,
  commits BIGINT NOT NULL
);
INSERT INTO store_state (id, generation, commits) VALUES (1, '', 0);

-- The latest transactions on MySQL. A replica looks here if it has lost its connection during a commit.
CREATE TABLE store_commits (
  seq BIGINT NOT NULL PRIMARY KEY,
  id VARCHAR(36) NOT NULL UNIQUE
);

CREATE TABLE store_replicas (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  -- A counter and not a time, because the clocks of the replicas may differ.
  heartbeats BIGINT NOT NULL
);

-- The latest change notices, which each replica passes on to its subscribers.
CREATE TABLE store_changes (
  seq BIGINT NOT NULL PRIMARY KEY,
  replica_id VARCHAR(36) NOT NULL,
  notices MEDIUMTEXT NOT NULL
);

-- The encryption keys of restored data, encrypted with this installation's key, which is not in the store.
CREATE TABLE store_keys (
  key_id VARCHAR(16) NOT NULL PRIMARY KEY,
  sealed_key VARCHAR(255) NOT NULL
);

ALTER TABLE idempotency_keys ADD COLUMN replica_id VARCHAR(36);
