# shellcheck shell=bash

# Exports the settings for building and testing Go programs. Images, the node's programs and tests all use the same caches and flags, so
# the standard library, which is half of the work, is compiled only once. The programs are stripped, so debug information would be wasted.
use_go_cache() {
  local package
  export CGO_ENABLED=0 GOTOOLCHAIN=local GOWORK=off GOGC=300 GOCACHE=$UPM_CACHE/go-build GOMODCACHE=$UPM_CACHE/go-mod
  export GOFLAGS="-buildvcs=false -modcacherw -trimpath '-gcflags=all=-dwarf=false -c=1'"
  # These packages are mostly generated code that builds requests and reads keys. No stream of data passes through it.
  for package in github.com/aws/aws-sdk-go-v2/service/{s3,sts} google.golang.org/protobuf/...; do
    GOFLAGS+=" '-gcflags=$package=-dwarf=false -c=1 -N -l'"
  done
}
