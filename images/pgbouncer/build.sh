# shellcheck shell=bash
# Debian's PgBouncer. That of bookworm has no prepared statements in transaction mode.

# The default image has psql too, which "upm connect" runs.
build_pgbouncer() { build_packages pgbouncer trixie pgbouncer postgresql-client; }
