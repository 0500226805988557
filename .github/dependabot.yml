version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/etcd-plugin, /examples/replicas-plugin]
    schedule: {interval: weekly}
    groups:
      # JOSDK works only with the fabric8 line that it was built for.
      kubernetes:
        patterns: ["io.javaoperatorsdk:*", "io.fabric8:*"]
      patches:
        update-types: [patch]
    ignore:
      - dependency-name: "io.upm:*"
      # The client must be of the oldest Kafka that UPM runs.
      - dependency-name: org.apache.kafka:kafka-clients
        update-types: ["version-update:semver-major"]

  - package-ecosystem: npm
    directory: /platform/hub/console
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: gomod
    directory: /agent/mover
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]

  - package-ecosystem: pip
    directory: /hack/site
    schedule: {interval: monthly}
