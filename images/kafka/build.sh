# shellcheck shell=bash
# Stand-ins for apache/kafka, with its user, Java release, folders and environment, but with glibc. The scripts of bin/ are left out.

declare -A KAFKA_VERSIONS=([3.9]=3.9.2 [4]=4.4.0)
# How it logs, which its POM leaves to the distribution.
declare -A KAFKA_LOGGING=([3.9]=org.slf4j:slf4j-reload4j:1.7.36 [4]=org.apache.logging.log4j:log4j-slf4j-impl:2.25.5)

build_kafka() { publish_jars "kafka-$1" kafka make_kafka "$1"; }

# make_kafka WORK SERIES
make_kafka() {
  local work=$1 app=$1/app version=${KAFKA_VERSIONS[$2]} system
  system=$(java_system trixie 21 busybox)
  mkdir -p "$work/context" "$app/usr/bin"
  ln "$system" "$work/context/root.tar"
  # The official image is Alpine, whose shell is BusyBox.
  ln -s busybox "$app/usr/bin/sh"
  add_engine_user "$work" appuser /home/appuser
  copy_jars "$work" "$app/opt/kafka/libs" org.apache.kafka:{kafka_2.13,kafka-tools}:"$version" "${KAFKA_LOGGING[$2]}"
  chown -R 1000:1000 "$app/opt/kafka"
  install -d -o 1000 -g 1000 "$app"/{home/appuser,etc/kafka/secrets,var/lib/kafka/data,mnt/shared/config}
  engine_image "$work" "$IMAGES/kafka/Containerfile" "upm.local/kafka:$version"
}
