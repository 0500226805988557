-- Times are milliseconds since 1970. A column named *_digest is a SHA-256 in hex.
CREATE TABLE users (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  user_name VARCHAR(255) NOT NULL UNIQUE,
  display_name VARCHAR(255) NOT NULL,
  password_hash VARCHAR(255),
  -- Of the OIDC issuer and subject. NULL for a local account.
  subject_digest VARCHAR(64) UNIQUE,
  disabled SMALLINT NOT NULL,
  created_at BIGINT NOT NULL,
  last_login_at BIGINT
);

CREATE TABLE group_members (
  user_id VARCHAR(36) NOT NULL,
  group_name VARCHAR(255) NOT NULL,
  PRIMARY KEY (user_id, group_name),
  FOREIGN KEY (user_id) REFERENCES users (id) ON DELETE CASCADE
);

CREATE TABLE sessions (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  secret_digest VARCHAR(64) NOT NULL UNIQUE,
  user_id VARCHAR(36) NOT NULL,
  address VARCHAR(64) NOT NULL,
  created_at BIGINT NOT NULL,
  expires_at BIGINT NOT NULL,
  FOREIGN KEY (user_id) REFERENCES users (id) ON DELETE CASCADE
);
CREATE INDEX sessions_by_user ON sessions (user_id);

CREATE TABLE tokens (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  secret_digest VARCHAR(64) NOT NULL UNIQUE,
  user_id VARCHAR(36) NOT NULL,
  -- The token that created this one.
  parent_id VARCHAR(36),
  token_name VARCHAR(64) NOT NULL,
  is_read_only SMALLINT NOT NULL,
  created_at BIGINT NOT NULL,
  expires_at BIGINT NOT NULL,
  last_used_at BIGINT,
  UNIQUE (user_id, token_name),
  FOREIGN KEY (user_id) REFERENCES users (id) ON DELETE CASCADE,
  FOREIGN KEY (parent_id) REFERENCES tokens (id) ON DELETE CASCADE
);

CREATE TABLE used_login_links (
  token_digest VARCHAR(64) NOT NULL PRIMARY KEY,
  used_at BIGINT NOT NULL
);

-- Logins that have failed or are being checked.
CREATE TABLE login_attempts (
  id VARCHAR(36) NOT NULL PRIMARY KEY,
  address VARCHAR(64) NOT NULL,
  -- NULL for a login link.
  user_name VARCHAR(255),
  attempted_at BIGINT NOT NULL
);

-- Browsers that were sent to the OIDC provider.
CREATE TABLE oidc_logins (
  state_digest VARCHAR(64) NOT NULL PRIMARY KEY,
  next_path VARCHAR(2000) NOT NULL,
  expires_at BIGINT NOT NULL
);
