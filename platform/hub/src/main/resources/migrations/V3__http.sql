CREATE TABLE idempotency_keys (
  -- Of the user's name and the key.
  key_digest VARCHAR(64) NOT NULL PRIMARY KEY,
  request_digest VARCHAR(64) NOT NULL,
  -- 0 while the request is running.
  reply_status SMALLINT NOT NULL,
  reply_body MEDIUMTEXT,
  created_at BIGINT NOT NULL
);
CREATE INDEX idempotency_keys_by_age ON idempotency_keys (created_at);
