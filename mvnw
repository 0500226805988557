#!/usr/bin/env bash
# Runs Maven with JDK 25. It uses the installed Maven if that is 3.8 or later, and otherwise downloads one.
# MVNW_REPOURL names a Maven repository to download it from. This script also runs with the Bash 3.2 of macOS.
set -euo pipefail

VERSION=3.9.16
SHA512=831a8591fe20c8243b1dbe7d71e3244f31d1665b0804b2e825e38cbbe5ce0cafb8338851f90780735568773e0a6cd07bbec107cda0b896b008b861075358b6f6
ARCHIVE=apache-maven-$VERSION-bin.tar.gz
DOWNLOADED=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/upm/apache-maven-$VERSION

die() { echo "error: $*" >&2; exit 1; }

# If there is none, Maven uses the default Java, and the build says which version it needs.
use_jdk() {
  local home
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/* /opt/*jdk* /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if [[ -x $home/bin/javac ]] && grep -qsE '^JAVA_VERSION="(2[5-9]|[3-9][0-9])' "$home/release"; then
      export JAVA_HOME=$home
      return
    fi
  done
}

download() (
  url=https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/$ARCHIVE
  if [[ -n ${MVNW_REPOURL:-} ]]; then url=${MVNW_REPOURL%/}/org/apache/maven/apache-maven/$VERSION/$ARCHIVE; fi
  mkdir -p "${DOWNLOADED%/*}"
  work=$(mktemp -d "$DOWNLOADED.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  echo "Downloading Maven $VERSION." >&2
  curl --fail --location --progress-bar --output "$work/$ARCHIVE" "$url" ||
    die "Maven could not be downloaded. Install it, or set MVNW_REPOURL to a Maven repository."
  sum=$(sha512sum "$work/$ARCHIVE" 2>/dev/null || shasum -a 512 "$work/$ARCHIVE")
  [[ ${sum%% *} == "$SHA512" ]] || die "The download of $ARCHIVE doesn't have the expected SHA-512 digest."
  tar -xzf "$work/$ARCHIVE" -C "$work"
  [[ -d $DOWNLOADED ]] || mv "$work/apache-maven-$VERSION" "$DOWNLOADED"
)

use_jdk
if [[ $(mvn --batch-mode --version 2>/dev/null) =~ Maven\ 3\.([89]|[1-9][0-9]) ]]; then exec mvn "$@"; fi
if [[ ! -d $DOWNLOADED ]]; then download; fi
exec "$DOWNLOADED/bin/mvn" "$@"
