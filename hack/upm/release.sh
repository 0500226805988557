# shellcheck shell=bash
# "./upm release": a folder that holds all of UPM. Who has it needs no checkout, neither to install UPM nor to write plugins.

RELEASE_PACKAGES=(jq skopeo)
# What authors of plugins build against, and what that needs.
PUBLISHED=(upm-spi lib/records lib/host sdk/testkit sdk/scenarios sdk/kit sdk/archetype)
SOURCE_PLUGIN=org.apache.maven.plugins:maven-source-plugin:3.4.0
JAVADOC_PLUGIN=org.apache.maven.plugins:maven-javadoc-plugin:3.12.0
SBOM_PLUGIN=org.cyclonedx:cyclonedx-maven-plugin:2.9.3
# Of the runtime, and a compiler: "upm plugin build" needs no other Java.
CLI_MODULES=java.se,jdk.compiler,jdk.crypto.ec,jdk.httpserver,jdk.jartool,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs
# These have the remaining security providers. Java would search the jars for them at every start, and load Bouncy Castle on the way.
CLI_MODULES+=,java.smartcardio,jdk.crypto.cryptoki,jdk.security.jgss

run_release() {
  OUT=$REPO/target/release PLATFORMS=linux/amd64,linux/arm64
  while (($#)); do
    case $1 in
      --out) OUT=$(realpath -m "${2:?--out DIR}"); shift 2 ;;
      --platforms) PLATFORMS=${2:?--platforms linux/amd64,linux/arm64}; shift 2 ;;
      *) die "release: unknown option $1; there are --out DIR and --platforms LIST" ;;
    esac
  done
  [[ $PLATFORMS =~ ^linux/amd64(,linux/arm64)?$ ]] ||
    die "release: --platforms is linux/amd64 or linux/amd64,linux/arm64, not $PLATFORMS"
  [[ $(dpkg --print-architecture) == amd64 ]] || die "release: releases must be built on amd64, even those for arm64"
  find_tools
  begin_release
  declare_build do_java_tests
  if with_arm64; then step arm64 "UPM's images for arm64" "packages java" "agent runtime hub"; fi
  step release "release folder" "programs agent runtime hub $(if with_arm64; then echo arm64; fi)"
  only_steps release
  run_steps "$(new_logs release)"
  [[ -z $STEP_FAILED ]] || die "release: not finished; run it again to continue"
  echo "$OUT: $(du -sh "$OUT" | cut -f1), in $(duration "$SECONDS"); INSTALL.md says what to do with it"
}

with_arm64() { [[ $PLATFORMS == *arm64* ]]; }

# A folder of someone else's is left alone. One without checksums was never finished.
begin_release() {
  if [[ -e $OUT/.unfinished || $OUT == "$REPO/target/release" ]]; then rm -rf "$OUT"; fi
  if [[ -n $(ls -A "$OUT" 2>/dev/null) ]]; then die "release: $OUT is not empty; nothing was written"; fi
  mkdir -p "$OUT"
  touch "$OUT/.unfinished"
}

do_arm64() { build_images agent-arm64 runtime-arm64 hub-arm64; }

do_release() {
  local version
  version=$(project_version)
  debian_packages "${RELEASE_PACKAGES[@]}"
  release_maven
  release_components
  release_portable_command_line
  release_command_line amd64
  if with_arm64; then release_command_line arm64; fi
  oci_archive "upm-agent" agent
  oci_archive "upm-runtime" runtime
  oci_archive "upm-hub" hub
  echo "> chart"
  mkdir -p "$OUT/charts" "$OUT/plugins"
  helm package "$REPO/charts/upm" --destination "$OUT/charts"
  cp "$PLUGIN_ZIPS"/*.zip "$OUT/plugins/"
  release_pages
  rm -rf "$OUT/.work" "$OUT/.unfinished"
  echo "> checksums"
  # shellcheck disable=SC2094 # it isn't read: find leaves it out
  (cd "$OUT" && find . -type f ! -name SHA256SUMS -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum >SHA256SUMS)
  echo "= $version"
}

# As Maven installed them, with sources and Javadoc, in the layout of a repository.
release_maven() {
  local folder artifact version target file
  version=$(project_version)
  target=$OUT/maven/io/upm
  echo "> Javadoc"
  maven "-Dmaven.repo.local=$REPOSITORY" -Ddoclint=none -Dquiet=true --projects "$(IFS=,; echo "${PUBLISHED[*]}")" \
    "$SOURCE_PLUGIN:jar-no-fork" "$JAVADOC_PLUGIN:jar"
  for folder in . "${PUBLISHED[@]}"; do
    artifact=$(artifact_of "$folder")
    mkdir -p "$target/$artifact/$version"
    cp "$REPOSITORY/io/upm/$artifact/$version/$artifact-$version".* "$target/$artifact/$version/"
    for file in "$REPO/$folder/target/$artifact-$version"-{sources,javadoc}.jar; do
      if [[ -e $file ]]; then mv "$file" "$target/$artifact/$version/"; fi
    done
  done
  find "$OUT/maven" -type f ! -name '*.pom' ! -name '*.jar' -delete
  # Maven asks for them.
  find "$OUT/maven" -type f -print0 | while read -r -d '' file; do sha1sum <"$file" | cut -d' ' -f1 >"$file.sha1"; done
}

# The lists of the libraries in UPM, and their licence notices.
release_components() {
  local version
  version=$(project_version)
  echo "> SBOM"
  mkdir -p "$OUT/sbom"
  maven "-Dmaven.repo.local=$REPOSITORY" --projects '!acceptance' "$SBOM_PLUGIN:makeAggregateBom" -DincludeTestScope=false \
    -DoutputFormat=json -DoutputName="upm-$version.cdx" "-DoutputDirectory=$OUT/sbom"
  console_sbom "$version" >"$OUT/sbom/upm-console-$version.cdx.json"
  "$REPO/hack/upm/third-party" go-sbom >"$OUT/sbom/upm-mover-$version.cdx.json"
  echo "> licence notices"
  "$REPO/hack/upm/third-party" notices "$OUT/sbom" "$REPOSITORY" >"$OUT/THIRD-PARTY-NOTICES.txt"
}

# console_sbom VERSION: from a copy of the lock file, because npm needs a version and the console's package has none.
console_sbom() (
  local work=$OUT/.work/upm-console nodejs
  nodejs=$("$REPO/hack/console" path)
  PATH=$nodejs:$PATH
  mkdir -p "$work"
  cp "$REPO"/platform/hub/console/package{,-lock}.json "$work/"
  cd "$work" && npm version --no-git-tag-version "$1" >/dev/null && npm sbom --package-lock-only --omit=dev --sbom-format=cyclonedx
)

# command_line_folder DIR: the tool and the libraries for plugin authors, without Java.
command_line_folder() {
  "$REPO/hack/package-cli" "$1"
  cp "$OUT/THIRD-PARTY-NOTICES.txt" "$1/"
  cp -r "$OUT/maven" "$1/maven"
  find "$1/maven" -name '*-javadoc.jar*' -delete
}

release_portable_command_line() {
  local name
  name=upm-$(project_version)-any
  echo "> $name"
  command_line_folder "$OUT/.work/$name"
  (cd "$OUT/.work" && zip -qrX -n .jar:.zip "$OUT/$name.zip" "$name")
}

# release_command_line ARCHITECTURE
release_command_line() {
  local version name home
  version=$(project_version)
  name=upm-$version-linux-$1
  home=$OUT/.work/$name
  echo "> $name"
  command_line_folder "$home"
  add_java "$home" "$1"
  pack_folder "$OUT/.work" "$name" | gzip -n >"$OUT/$name.tar.gz"
}

# add_java DIR ARCHITECTURE
add_java() {
  cp -a "$(java_for "$2")" "$1/java"
  # This speeds up the tool until it has its AOT cache. Only a processor of its kind can create it.
  if [[ $2 == amd64 ]]; then "$1/java/bin/java" -XX:+UseSerialGC -Xshare:dump >/dev/null; fi
}

# java_for ARCHITECTURE: the folder of a Java runtime.
java_for() { with_image_functions jre "$CLI_MODULES" "$1"; }

with_image_functions() (
  set -e
  shopt -s inherit_errexit
  IMAGES=$REPO/images
  for file in common java rootfs; do
    # shellcheck source=/dev/null
    . "$IMAGES/lib/$file.sh"
  done
  # shellcheck source=/dev/null
  . "$IMAGES/libc/build.sh"
  # shellcheck source=/dev/null
  . "$IMAGES/java-arm64/build.sh"
  mkdir -p "$UPM_CACHE/work"
  "$@"
)

# pack_folder PARENT NAME…: the same files give the same bytes.
pack_folder() { tar --sort=name --mtime=2026-01-01T00:00:00Z --owner=0 --group=0 --numeric-owner -C "$1" -cf - "${@:2}"; }

# oci_archive NAME IMAGE: the image of each architecture in one archive, behind one name.
oci_archive() {
  local name=$1 version layout=$OUT/.work/$1 architecture digest
  version=$(project_version)
  echo "> image $name"
  mkdir -p "$layout" "$OUT/images"
  for architecture in amd64 arm64; do
    if [[ $architecture == amd64 ]]; then
      skopeo --insecure-policy copy --quiet "docker-archive:$(archive_of "$2")" "oci:$layout:amd64"
    elif with_arm64; then
      skopeo --insecure-policy copy --quiet "docker-archive:$(archive_of "$2-arm64")" "oci:$layout:arm64"
    fi
  done
  sed -E 's#"annotations":\{"org.opencontainers.image.ref.name":"([a-z0-9]+)"\}#"platform":{"architecture":"\1","os":"linux"}#g
    s#^\{"schemaVersion":2#&,"mediaType":"application/vnd.oci.image.index.v1+json"#' "$layout/index.json" >"$layout/index"
  digest=$(sha256sum <"$layout/index" | cut -d' ' -f1)
  # The second name is what containerd gives it on a node: the one that the chart takes when it is told no other.
  printf '{"schemaVersion":2,"manifests":[{"mediaType":"application/vnd.oci.image.index.v1+json","digest":"sha256:%s","size":%d,"annotations":{%s}}]}' \
    "$digest" "$(stat -c %s "$layout/index")" \
    "\"org.opencontainers.image.ref.name\":\"$version\",\"io.containerd.image.name\":\"upm.local/$name:$version\"" >"$layout/index.json"
  mv "$layout/index" "$layout/blobs/sha256/$digest"
  pack_folder "$layout" oci-layout index.json blobs >"$OUT/images/$name-$version.tar"
  rm -r "$layout"
}

# The manual, and where to begin.
release_pages() {
  cp -r "$REPO"/{docs,examples,LICENSE,CHANGELOG.md,SECURITY.md} "$OUT/"
  # What the manual links to.
  (cd "$REPO" && cp --parents README.md sdk/testkit/README.md charts/upm/templates/{rbac,hub-roles}.yaml \
    platform/hub/src/main/resources/openapi.yaml "$OUT/")
  find "$OUT/examples" -name target -prune -exec rm -r {} +
  sed "s/@VERSION@/$(project_version)/g" "$REPO/hack/upm/release/INSTALL.md" >"$OUT/INSTALL.md"
}

# Of what is built already, for this architecture.
release_tests() {
  OUT=$REPO/target/release-test PLATFORMS=linux/amd64
  rm -rf "$OUT"
  local code=0
  # Not in a condition, where nothing would end it at its first failure.
  set +e
  (set -e; debian_packages "${TEST_PACKAGES[@]}"; do_release)
  code=$?
  set -e
  if ((code)); then
    count_failure release "no release was made, see $LOGS/test_release.log"
  else
    use_supply_chain_tools
    checks "$REPO/hack/upm/check-release" "$OUT"
  fi
  rm -rf "$OUT"
}
