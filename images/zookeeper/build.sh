# shellcheck shell=bash
# Stand-ins for the official zookeeper image: same user id, Java 17 and folder of jars, nothing of UPM. The scripts of bin/ are left out.

declare -A ZOOKEEPER_VERSIONS=([3.8]=3.8.6 [3.9]=3.9.7)
# What the server needs and its POM leaves to the distribution.
ZOOKEEPER_BESIDE=(io.dropwizard.metrics:metrics-core:4.1.12.1 org.xerial.snappy:snappy-java:1.1.10.7 commons-cli:commons-cli:1.5.0
  ch.qos.logback:logback-classic:1.3.15)

build_zookeeper() {
  local version=${ZOOKEEPER_VERSIONS[$1]}
  publish_jars "zookeeper-$1" zookeeper "upm.local/zookeeper:$version" "/apache-zookeeper-$version-bin/lib" \
    "org.apache.zookeeper:zookeeper:$version" "${ZOOKEEPER_BESIDE[@]}"
}
