# shellcheck shell=bash
# Stand-ins for an image of Kafka: the server's and the tools' jars in /opt/kafka/libs, nothing of UPM. The scripts of bin/ are left out.

declare -A KAFKA_VERSIONS=([3.9]=3.9.2 [4]=4.4.0)
# How it logs, which its POM leaves to the distribution.
declare -A KAFKA_LOGGING=([3.9]=org.slf4j:slf4j-reload4j:1.7.36 [4]=org.apache.logging.log4j:log4j-slf4j-impl:2.25.5)

build_kafka() {
  local version=${KAFKA_VERSIONS[$1]}
  publish_jars "kafka-$1" kafka "upm.local/kafka:$version" /opt/kafka/libs \
    org.apache.kafka:{kafka_2.13,kafka-tools}:"$version" "${KAFKA_LOGGING[$1]}"
}
