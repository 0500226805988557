-- The hub's own cluster has a row only for its labels, with the id and the name "(local)".
CREATE TABLE clusters (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  cluster_name VARCHAR(63) NOT NULL UNIQUE,
  -- A JSON object.
  labels TEXT NOT NULL,
  -- NULL unless there is an unused join token.
  token_digest VARCHAR(64) UNIQUE,
  token_expires_at BIGINT,
  -- Of the link's public key. NULL until the cluster has joined.
  key_digest VARCHAR(64) UNIQUE,
  -- The UID of the namespace kube-system.
  cluster_uid VARCHAR(64) UNIQUE,
  link_version VARCHAR(64) NOT NULL
);

-- Join tokens and keys that are no longer valid. They outlive their cluster, so that a link is told why it is refused.
CREATE TABLE retired_link_credentials (
  credential_digest VARCHAR(64) NOT NULL PRIMARY KEY,
  cluster_name VARCHAR(63) NOT NULL,
  -- USED, REPLACED or REMOVED.
  retired_because VARCHAR(16) NOT NULL,
  retired_at BIGINT NOT NULL
);

-- The last known rows of each linked cluster.
CREATE TABLE cluster_snapshots (
  cluster_id VARCHAR(36) NOT NULL PRIMARY KEY,
  taken_at BIGINT NOT NULL,
  -- JSON, compressed with gzip, in Base64.
  content MEDIUMTEXT NOT NULL,
  FOREIGN KEY (cluster_id) REFERENCES clusters (id) ON DELETE CASCADE
);
