-- The changes that the operator is still carrying out. Each one's audit entry gets its outcome when it has ended.
CREATE TABLE followed_changes (
  audit_entry BIGINT NOT NULL PRIMARY KEY,
  replica_id VARCHAR(36) NOT NULL,
  user_name VARCHAR(255) NOT NULL,
  created_at BIGINT NOT NULL,
  document MEDIUMTEXT NOT NULL
);
