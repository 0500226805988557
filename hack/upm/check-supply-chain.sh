# shellcheck shell=bash
# Sourced by check-release: the trust stores, licence notices, vulnerability scan and publishing of RELEASE.

# shellcheck source=/dev/null
. "$HERE/release.sh"
NOTICES=$RELEASE/THIRD-PARTY-NOTICES.txt

fingerprints() { "$JAVA_HOME/bin/keytool" "$@" | grep -oP 'SHA-?256\)?: \K[0-9A-F:]{95}' | sort -u; }

# has_only_public_roots FOLDER: whether it has a trust store, and each has exactly the public roots.
has_only_public_roots() {
  local expected stores store
  expected=$(fingerprints -printcert -file "$(with_image_functions public_roots)/roots.pem") &&
    stores=$(find "$1" -name cacerts -o -name jssecacerts -o -name ca-certificates.crt | grep .) || return 1
  while read -r store; do
    diff <(echo "$expected") <(fingerprints -list -keystore "$store" -storepass changeit) || return 1
  done <<<"$stores"
}

# unpack_layers NAME: of all architectures, each into a folder of its own below WORK/layers/NAME.
unpack_layers() {
  local folder=$WORK/layers/$1 blob
  mkdir -p "$folder" && tar -xf "$RELEASE/images/upm-$1-$VERSION.tar" -C "$folder" || return 1
  for blob in "$folder"/blobs/sha256/*; do
    if cmp --silent --bytes=1 "$blob" <(echo '{'); then continue; fi
    mkdir "$blob.d" && tar -xf "$blob" -C "$blob.d" || return 1
  done
}

image_has_only_public_roots() { unpack_layers "$1" && has_only_public_roots "$WORK/layers/$1"; }

shipped_jars() {
  local plugin
  find "$TOOL/lib" "$WORK/layers" -name '*.jar'
  for plugin in "$RELEASE"/plugins/*.zip; do unzip -Z1 "$plugin"; done | grep '^lib/.*\.jar$'
}

# Kafka's plugin has a part of kafka-clients under a name of its own.
every_jar_has_a_notice() {
  local jars
  jars=$(shipped_jars | sed 's|.*/||' | grep -vE '^(upm-|kafka-clients-protocol)' | sort -u) &&
    grep -q '^==== org.apache.kafka:kafka-clients ' "$NOTICES" &&
    ! grep -vFxf <(sed -nE 's/^==== [^ ]+:([^ ]+) (.*)/\1-\2.jar/p' "$NOTICES") <<<"$jars"
}

notices_without_a_licence() {
  mkdir -p "$WORK/unlicensed"
  echo '{"components": [{"group": "a", "name": "b", "version": "1", "purl": "pkg:maven/a/b@1"}]}' >"$WORK/unlicensed/a.cdx.json"
  "$HERE/third-party" notices "$WORK/unlicensed" "$WORK"
}

# scan_with_advisory PACKAGE: scans offline, against a database with one made-up advisory.
scan_with_advisory() {
  local ecosystem folder
  for ecosystem in Maven npm Go; do
    folder=$WORK/advisories/osv-scanner/$ecosystem
    mkdir -p "$folder"
    jq --null-input --arg ecosystem "$ecosystem" --arg name "$1" '{id: "TEST-1", modified: "2026-01-01T00:00:00Z",
      affected: [{package: {$ecosystem, $name}, ranges: [{type: "ECOSYSTEM", events: [{introduced: "0"}]}]}]}' >"$folder/TEST-1.json"
    zip -qj "$folder/all.zip" "$folder/TEST-1.json"
  done
  OSV_SCANNER_LOCAL_DB_CACHE_DIRECTORY=$WORK/advisories unshare --net "$HERE/scan-release" "$RELEASE" --offline
}

scan_fails_for() { ! scan_with_advisory "$1" >"$WORK/scan" && grep TEST-1 "$WORK/scan"; }

check "the tool trusts exactly the public roots" has_only_public_roots "$TOOL"
for name in agent runtime hub; do check "… and so does the image of the $name" image_has_only_public_roots "$name"; done
check "every jar in the tool, the images and the plugins has a licence notice" every_jar_has_a_notice
check "… and so have the console's libraries" says "Permission is hereby granted" sed -n '/^==== i18next /,/^==== /p' "$NOTICES"
check "… and the Go modules" says "Redistribution and use" sed -n '\|^==== github.com/klauspost/compress |,/^==== /p' "$NOTICES"
check "the tool's archive has the notices" cmp "$NOTICES" "$TOOL/THIRD-PARTY-NOTICES.txt"
check "a library without a licence stops a release" says "a:b 1 declares no licence" notices_without_a_licence
check "the scan passes if no advisory applies" scan_with_advisory unused
for name in org.pf4j:pf4j react github.com/klauspost/compress; do check "… and fails for one about $name" scan_fails_for "$name"; done
check "the release is published unchanged, with signatures, SBOM and notices" \
  env PATH="$(dirname "$(command -v "$HELM")"):$PATH" "$HERE/check-publishing" "$RELEASE" "$VERSION"
