# shellcheck shell=bash
# Stand-ins for the official images of Elasticsearch and OpenSearch: the makers' minimal distributions from Maven Central, with their own
# start scripts, tools and security. User, folders, file modes and environment are those of the official images.

declare -A SEARCH_VERSIONS=([elasticsearch-7]=7.17.29 [elasticsearch-8]=8.19.21 [elasticsearch-9]=9.5.3 [opensearch-2]=2.19.4 [opensearch-3]=3.4.0)
# No release has both the security plugin and this one on Maven Central, so it is the preceding release's.
OPENSEARCH_S3=org.opensearch.plugin:repository-s3:3.3.2

# build_search NAME
build_search() { publish_jars "$1" elasticsearch make_search "${1%-*}" "${SEARCH_VERSIONS[$1]}"; }

# make_search WORK PRODUCT VERSION
make_search() {
  local work=$1 product=$2 version=$3 home=$1/app/usr/share/$2 system
  mkdir -p "$work/context" "${home%/*}"
  unzip_artifact "$work" "org.$product.distribution.integ-test-zip:$product:$version" "$work"
  mv "$work/$product-$version" "$home"
  rm -rf "$home"/bin/*.{bat,exe} "$home"/lib/platform/{darwin,windows}-* "$home"/modules/transport-grpc
  # Tests and samples start many servers on a small machine, so they skip the optimizing compiler and bytecode verification.
  printf '%s\n' -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote >"$home/config/jvm.options.d/start.options"
  lower_file_limit_check "$work" "$home/lib/$product-$version.jar" "$product"
  "complete_$product" "$work" "$home" "$version"
  if [[ $version == [27].* ]]; then
    # These need the security manager, which Java 24 removed.
    system=$(java_system "$BOOKWORM" 17)
    ln -s /usr/lib/jvm/java-17-openjdk-amd64 "$home/jdk"
  else
    system=$(root_fs "$BOOKWORM")
    # Elasticsearch needs nearly every module of a JDK.
    mkdir "$home/jdk"
    tar -C "$(jdk)" --dereference --exclude={src.zip,ct.sym,'classes_*.jsa'} -cf - bin conf lib release | tar -C "$home/jdk" -xf -
  fi
  mkdir -p "$home"/{data,logs}
  chmod -R a+rX "$home"
  # The official images have curl too, which "upm connect" runs.
  unpack "$system" "$work/root"
  install_packages "$work/root" "$BOOKWORM" curl
  if [[ $version == 9.* ]]; then rm "$work/root/usr/bin/tar"; fi
  pack "$work/root" "$work/context/root.tar"
  rm -rf --one-file-system "$work/root"
  add_engine_user "$work" "$product" "/usr/share/$product"
  "package_$product" "$work" "$home" "$version"
}

# package_elasticsearch WORK HOME VERSION
package_elasticsearch() {
  local home=$2 user=1000:0
  if [[ $3 == 7.* ]]; then user=0; fi
  # With this type, the server also takes settings from environment variables.
  sed -i 's/^ES_DISTRIBUTION_TYPE=.*/ES_DISTRIBUTION_TYPE=docker/' "$home/bin/elasticsearch-env"
  chown -R 0:0 "$home"
  chmod -R a=rX "$home"
  find "$home/config" -type f -exec chmod 0664 {} +
  install -d -o 1000 -g 0 -m 0775 "$home"/{bin,config,config/jvm.options.d,data,logs,plugins}
  engine_image "$1" "$IMAGES/elasticsearch/Containerfile.elasticsearch" "upm.local/elasticsearch:$3" --build-arg "RUN_AS=$user"
}

# package_opensearch WORK HOME VERSION
package_opensearch() {
  chown -R 1000:1000 "$2"
  engine_image "$1" "$IMAGES/elasticsearch/Containerfile.opensearch" "upm.local/opensearch:$3"
}

# lower_file_limit_check WORK JAR PRODUCT: a server on a network refuses to start with a limit below 65535 open files, which many build
# machines have and can't raise. No setting changes that, so this replaces the number with 4096. All other bootstrap checks stay.
lower_file_limit_check() {
  local class="org/$3/bootstrap/BootstrapChecks\$FileDescriptorCheck.class"
  unzip -q "$2" "$class" -d "$1/check"
  LC_ALL=C sed -i 's/\x03\x00\x00\xff\xff/\x03\x00\x00\x10\x00/' "$1/check/$class"
  "$(jdk)/bin/jar" --update --no-compress --file "$2" -C "$1/check" "$class"
}

# unzip_artifact WORK GROUP:ARTIFACT:VERSION FOLDER
unzip_artifact() {
  local artifact=${2#*:}
  download_artifact "$1" "$2:zip:"
  unzip -q "$(find "$1/m2" -name "${artifact/:/-}.zip")" -d "$3"
}

# complete_elasticsearch WORK HOME VERSION
complete_elasticsearch() {
  local plugin=$2/plugins/email-analysis
  "$(jdk)/bin/javac" -J-XX:TieredStopAtLevel=1 --release 17 -nowarn -proc:none -cp "$2/lib/*" -d "$1/classes" "$IMAGES/elasticsearch/EmailAnalysis.java" >&2
  describe_plugin "$plugin" "elasticsearch.version=$3" EmailAnalysis
  "$(jdk)/bin/jar" cf "$plugin/email-analysis.jar" -C "$1/classes" .
}

# complete_opensearch WORK HOME VERSION
complete_opensearch() {
  local plugin=$2/plugins/repository-s3 jar name
  mkdir "$2/extensions"
  unzip_artifact "$1" "org.opensearch.plugin:opensearch-security:$3.0" "$2/plugins/opensearch-security"
  mv "$2/plugins/opensearch-security/config" "$2/config/opensearch-security"
  [[ $3 == 3.* ]] || return 0
  # The minimal distribution lacks this module. Without workload management, the security plugin needs only one of its libraries.
  sed -i 's/rule-framework$/&;optional=true/' "$2/plugins/opensearch-security/plugin-descriptor.properties"
  copy_jars "$1" "$2/plugins/opensearch-security" org.apache.commons:commons-collections4:4.4
  # The official images lack this plugin, as the stand-in of version 2 does. The tests of snapshots need one image that has it.
  copy_jars "$1" "$plugin" "$OPENSEARCH_S3"
  # The server refuses a plugin with a library that it has itself.
  for jar in "$2"/lib/*.jar; do
    name=${jar##*/}
    rm -f "$plugin/${name%-[0-9]*}"-[0-9].*[0-9].jar
  done
  # Its native client needs a trust store, even for plain HTTP.
  mkdir -p "$1/app/etc/ssl/certs"
  cat /usr/share/ca-certificates/mozilla/*.crt >"$1/app/etc/ssl/certs/ca-certificates.crt"
  describe_plugin "$plugin" "opensearch.version=$3" org.opensearch.repositories.s3.S3RepositoryPlugin
  echo 'grant { permission java.net.SocketPermission "*", "connect,resolve"; };' >"$plugin/plugin-security.policy"
}

# describe_plugin FOLDER SERVER-VERSION-PROPERTY CLASS
describe_plugin() {
  mkdir -p "$1"
  printf '%s\n' "name=${1##*/}" "description=${1##*/}" version=1.0.0 java.version=17 "$2" "classname=$3" >"$1/plugin-descriptor.properties"
}
