# shellcheck shell=bash
# A server on this machine that pgBackRest backs up and restores. Each restore replaces it, and the next size grows from there.
# shellcheck source=/dev/null
for file in tools test-servers; do . "$REPO/hack/upm/$file.sh"; done

as_nobody() { setpriv --reuid=65534 --regid=65534 --clear-groups env -i -C "$LOCAL" "PATH=$LOCAL/server/bin:/usr/bin:/bin" "PGBACKREST_CONFIG=$LOCAL/pgbackrest.conf" "$@"; }
local_sql() { as_nobody psql --quiet --no-psqlrc -v ON_ERROR_STOP=1 --host="$LOCAL" --dbname=postgres "$@"; }
local_server() { as_nobody pg_ctl --silent --pgdata="$LOCAL/data" --log="$LOCAL/server.log" --timeout=600 "$@"; }
backrest() { as_nobody pgbackrest --stanza=bench "$@"; }
stop_local_server() { if [[ -e $WORK/local/data/postmaster.pid ]]; then local_server stop --mode=fast; fi; }

install_local_server() {
  LOCAL=$WORK/local
  chmod a+x "$WORK"
  install -d -o 65534 "$LOCAL"
  find_tools locate_micromamba
  # Debian 12's pgBackRest supports PostgreSQL up to 15.
  conda_package "$LOCAL/server" postgresql=15
  cat >"$LOCAL/pgbackrest.conf" <<CONF
[global]
repo1-path=$LOCAL/repository
repo1-retention-full=1
compress-type=zst
compress-level=1
process-max=$(($(nproc) * 2))
start-fast=y
lock-path=$LOCAL
spool-path=$LOCAL
log-level-file=off
[bench]
pg1-path=$LOCAL/data
pg1-socket-path=$LOCAL
CONF
  as_nobody initdb --pgdata="$LOCAL/data" >/dev/null
  cat >>"$LOCAL/data/postgresql.conf" <<CONF
listen_addresses = ''
unix_socket_directories = '$LOCAL'
archive_mode = on
archive_command = 'pgbackrest --stanza=bench archive-push %p'
CONF
  local_server start
  backrest stanza-create
}

back_up_with_pgbackrest() {
  grow "$1" local_sql
  backrest backup --type=full --archive-timeout=600
}

measure_pgbackrest() {
  local start
  stop_local_server
  rm -rf "$LOCAL/data"
  sync
  start=$(milliseconds)
  backrest restore --type=immediate --target-action=promote
  local_server start
  local_sql -c 'SELECT FROM rows LIMIT 1' >/dev/null
  echo $(($(milliseconds) - start)) | tee -a "$WORK/pgBackRest, $1 MB" >&2
}
