-- The last ticket's number. Updating its only row locks it, so the numbers of all replicas are consecutive.
CREATE TABLE ticket_counter (
  id SMALLINT NOT NULL PRIMARY KEY,
  last_ticket BIGINT NOT NULL
);
INSERT INTO ticket_counter (id, last_ticket) VALUES (1, 0);

-- What lists select by. The rows are narrow, so that a search of all of them is fast.
CREATE TABLE tickets (
  id BIGINT NOT NULL PRIMARY KEY,
  requester_id VARCHAR(36) NOT NULL,
  requester_name VARCHAR(255) NOT NULL,
  workflow_name VARCHAR(64) NOT NULL,
  -- In lower case, as is search_text.
  state_name VARCHAR(32) NOT NULL,
  is_open SMALLINT NOT NULL,
  search_text VARCHAR(1000) NOT NULL
);
CREATE INDEX tickets_by_openness ON tickets (is_open, id);
CREATE INDEX tickets_by_requester ON tickets (requester_id, id);

-- Every change of a ticket first increments its revision, which locks the row. Documents and plans are JSON.
CREATE TABLE ticket_documents (
  ticket_id BIGINT NOT NULL PRIMARY KEY,
  revision BIGINT NOT NULL,
  document MEDIUMTEXT NOT NULL,
  FOREIGN KEY (ticket_id) REFERENCES tickets (id)
);

CREATE TABLE ticket_plans (
  ticket_id BIGINT NOT NULL PRIMARY KEY,
  plan_json MEDIUMTEXT NOT NULL,
  -- Against the previous plan. Empty for the first.
  plan_diff MEDIUMTEXT NOT NULL,
  FOREIGN KEY (ticket_id) REFERENCES tickets (id)
);

CREATE TABLE ticket_targets (
  ticket_id BIGINT NOT NULL,
  cluster_name VARCHAR(63) NOT NULL,
  -- CLUSTER/PROJECT. The project is empty for a change of the whole cluster.
  place VARCHAR(127) NOT NULL,
  project_name VARCHAR(63) NOT NULL,
  object_name VARCHAR(255) NOT NULL,
  PRIMARY KEY (ticket_id, place, object_name),
  FOREIGN KEY (ticket_id) REFERENCES tickets (id)
);
CREATE INDEX ticket_targets_by_place ON ticket_targets (place, ticket_id);
CREATE INDEX ticket_targets_by_object ON ticket_targets (object_name, ticket_id);

CREATE TABLE ticket_events (
  ticket_id BIGINT NOT NULL,
  revision BIGINT NOT NULL,
  event_type VARCHAR(32) NOT NULL,
  happened_at BIGINT NOT NULL,
  -- NULL for what the hub did.
  user_name VARCHAR(255),
  via VARCHAR(255),
  event_text MEDIUMTEXT NOT NULL,
  PRIMARY KEY (ticket_id, revision),
  FOREIGN KEY (ticket_id) REFERENCES tickets (id)
);

CREATE TABLE approval_rules (
  rule_name VARCHAR(63) NOT NULL PRIMARY KEY,
  document MEDIUMTEXT NOT NULL
);

CREATE TABLE webhooks (
  webhook_name VARCHAR(63) NOT NULL PRIMARY KEY,
  url_origin VARCHAR(300) NOT NULL,
  sealed_url TEXT NOT NULL,
  sealed_key TEXT,
  -- Separated by commas. Empty for all.
  event_types VARCHAR(255) NOT NULL,
  -- Of the last queued event. Incrementing it locks the row, so events are numbered in the order of their commits.
  last_seq BIGINT NOT NULL,
  failures INTEGER NOT NULL,
  retry_at BIGINT NOT NULL,
  lease_id VARCHAR(36) NOT NULL,
  lease_until BIGINT NOT NULL,
  -- JSON.
  last_delivery TEXT
);

CREATE TABLE webhook_outbox (
  webhook_name VARCHAR(63) NOT NULL,
  seq BIGINT NOT NULL,
  event_id VARCHAR(36) NOT NULL,
  queued_at BIGINT NOT NULL,
  body MEDIUMTEXT NOT NULL,
  PRIMARY KEY (webhook_name, seq),
  FOREIGN KEY (webhook_name) REFERENCES webhooks (webhook_name) ON DELETE CASCADE
);
