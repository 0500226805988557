# shellcheck shell=bash
# Images of engines that are jars from Maven Central on Debian's Java 17.

# publish_jars NAME FOLDER REFERENCE LIBRARIES GROUP:ARTIFACT:VERSION…: FOLDER has the Containerfile; LIBRARIES is a path in the image.
publish_jars() {
  local name=$1 folder=$IMAGES/$2
  shift 2
  publish "$name" "$(fingerprint "$folder"/{build.sh,Containerfile} "$IMAGES"/lib/{rootfs,image,maven}.sh)" make_jars "$folder" "$@"
}

make_jars() {
  local work=$1 folder=$2 reference=$3 libraries=$4 system
  shift 4
  system=$(java_system)
  mkdir "$work/context"
  ln "$system" "$work/context/root.tar"
  copy_jars "$work" "$work/context/app$libraries" "$@"
  image "$work" "$folder/Containerfile" "$reference"
}

# copy_jars WORK FOLDER GROUP:ARTIFACT:VERSION…: with their dependencies.
copy_jars() {
  local work=$1
  pom_with "${@:3}" >"$work/pom.xml"
  MAVEN_OPTS="${MAVEN_OPTS:-} -XX:TieredStopAtLevel=1 -XX:+UseSerialGC" mvn -q -B -f "$work/pom.xml" "$MAVEN_DEPENDENCY_PLUGIN:copy-dependencies" -DincludeScope=runtime \
    "-DoutputDirectory=$2" >&2
}

# Prints the archive of a Debian system with Java 17.
java_system() {
  local system
  system=$UPM_CACHE/rootfs/java-$(fingerprint "$IMAGES"/lib/{rootfs,maven}.sh).tar
  once "$system" make_java_system
  echo "$system"
}

make_java_system() {
  local work=$1 root=$1/root archive
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  chroot "$root" groupadd --gid 1000 engine
  chroot "$root" useradd --uid 1000 --gid 1000 --no-create-home engine
  # The package links its manual pages there.
  mkdir -p "$root/usr/share/man/man1"
  install_packages "$root" "$BOOKWORM" openjdk-17-jre-headless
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
