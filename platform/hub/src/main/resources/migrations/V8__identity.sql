-- What an administrator does to an account after a ticket was requested doesn't make it an approver of that ticket.
-- When another user last set the password.
ALTER TABLE users ADD COLUMN password_reset_at BIGINT NOT NULL DEFAULT 0;
ALTER TABLE group_members ADD COLUMN joined_at BIGINT NOT NULL DEFAULT 0;
