# shellcheck shell=bash
# Images of engines that are jars from Maven Central. Each has two layers: a Debian system in WORK/context/root.tar, and the engine's
# files, which are collected in WORK/app.

# publish_jars NAME FOLDER FUNCTION ARG…: FOLDER has the image's sources.
publish_jars() {
  publish "$1" "$(fingerprint "$IMAGES/$2" "$IMAGES"/lib/{rootfs,image,maven}.sh)" "${@:3}"
}

# add_engine_user WORK NAME HOME: adds the user and the group with the id 1000.
add_engine_user() {
  tar -C "$1/app" -xf "$1/context/root.tar" ./etc/passwd ./etc/group
  echo "$2:x:1000:1000::$3:/bin/bash" >>"$1/app/etc/passwd"
  echo "$2:x:1000:" >>"$1/app/etc/group"
}

# engine_image WORK CONTAINERFILE REF [OPTION…]: packs the engine's files first, because COPY would give them all to root.
engine_image() {
  pack "$1/app" "$1/context/app.tar"
  image "$@"
}

# copy_jars WORK FOLDER GROUP:ARTIFACT:VERSION…: with their dependencies.
copy_jars() {
  local work=$1
  pom_with "${@:3}" >"$work/pom.xml"
  MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC" mvn -q -B -f "$work/pom.xml" "$MAVEN_DEPENDENCY_PLUGIN:copy-dependencies" -DincludeScope=runtime \
    "-DoutputDirectory=$2" >&2
}

# java_system SUITE RELEASE [PACKAGE…]: prints the archive of a Debian system whose Java is only found where Temurin's images have it.
java_system() {
  local system
  system=$UPM_CACHE/rootfs/java-$(fingerprint "$IMAGES"/lib/{rootfs,maven}.sh "=$*").tar
  once "$system" make_java_system "$@"
  echo "$system"
}

make_java_system() {
  local work=$1 suite=$2 release=$3 root=$1/root archive
  archive=$(root_fs "$suite")
  unpack "$archive" "$root"
  # The package links its manual pages there.
  mkdir -p "$root/usr/share/man/man1"
  install_packages "$root" "$suite" "openjdk-$release-jre-headless" "${@:4}"
  mkdir "$root/opt/java"
  ln -s "/usr/lib/jvm/java-$release-openjdk-amd64" "$root/opt/java/openjdk"
  rm "$root"/usr/bin/{java,keytool}
  # Temurin's images select this locale. Java takes only the name and the encoding from it.
  ln -s C.utf8 "$root/usr/lib/locale/en_US.utf8"
  pack "$root" "$work/out"
}

# download_artifact WORK GROUP:ARTIFACT:VERSION:TYPE:CLASSIFIER: into a repository of its own, WORK/m2, so that a large file doesn't stay in
# the user's. It is declared as a dependency of Maven's smallest plugin, because the dependency plugin would first download 220 files.
download_artifact() {
  local work=$1 group artifact version type classifier
  IFS=: read -r group artifact version type classifier <<<"$2"
  cat >"$work/pom.xml" <<POM
<project><modelVersion>4.0.0</modelVersion><groupId>image</groupId><artifactId>image</artifactId><version>1</version>
<build><plugins><plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version><dependencies><dependency>
<groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version><type>$type</type><classifier>$classifier</classifier>
</dependency></dependencies></plugin></plugins></build></project>
POM
  note "downloading $artifact $version"
  (cd "$work" && MAVEN_OPTS="${MAVEN_OPTS:-} -XX:+UseSerialGC" mvn -B -q -Dmaven.repo.local="$work/m2" clean >&2)
}

# pom_with GROUP:ARTIFACT:VERSION…
pom_with() {
  local one group artifact version
  echo '<project><modelVersion>4.0.0</modelVersion><groupId>image</groupId><artifactId>image</artifactId><version>1</version><dependencies>'
  for one; do
    IFS=: read -r group artifact version <<<"$one"
    echo "<dependency><groupId>$group</groupId><artifactId>$artifact</artifactId><version>$version</version></dependency>"
  done
  echo '</dependencies></project>'
}
