# shellcheck shell=bash

# lock COMMAND: one at a time changes a cluster; the lock goes with this process.
lock() {
  local file=$UPM_CACHE/up-$UPM_CLUSTER.lock
  mkdir -p "$UPM_CACHE"
  exec {LOCK}<>"$file"
  flock --nonblock "$LOCK" || die "another command is running: ./upm $(<"$file")"
  echo "$1, process $$, since $(date +%T)" >"$file"
}

# Whether "./upm test" is running with another UPM_CLUSTER.
other_tests_are_running() {
  local file
  for file in "$UPM_CACHE"/up-*test.lock; do
    if [[ -e $file && $file != "$UPM_CACHE/up-$UPM_CLUSTER.lock" ]] && ! flock --nonblock "$file" true; then return; fi
  done
  return 1
}

# What a step starts may outlive us, and must not hold the lock.
unlock() { exec {LOCK}>&-; }
