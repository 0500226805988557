# shellcheck shell=bash
# Debian's PgBouncer. That of bookworm has no prepared statements in transaction mode.

build_pgbouncer() { build_packages pgbouncer trixie pgbouncer; }
