# shellcheck shell=bash
# The programs that tests need: a linter for workflows, a browser, OIDC providers, an API fuzzer, a MySQL server, object stores, client tools and earlier releases.

SCHEMATHESIS_VERSION=4.32.5
SCHEMATHESIS_DIR=$UPM_CACHE/bin/schemathesis-$SCHEMATHESIS_VERSION
HUB_MYSQL_VERSION=8.0.33
HUB_MYSQL_DIR=$UPM_CACHE/bin/mysql-server-$HUB_MYSQL_VERSION
ACTIONLINT_VERSION=1.7.12
COSIGN_VERSION=3.0.4
OSV_SCANNER_VERSION=2.2.2
AZURITE_VERSION=3.37.0
AZURITE_DIR=$UPM_CACHE/bin/azurite-$AZURITE_VERSION
KEYCLOAK_VERSION=26.4.0
KEYCLOAK_DIR=$UPM_CACHE/bin/keycloak-$KEYCLOAK_VERSION
MINIO_VERSION=2025.01.20.14.49.07
MINIO_DIR=$UPM_CACHE/bin/minio-$MINIO_VERSION
MYSQL_CLIENT_VERSION=8.4.2
CLIENT_TOOLS_DIR=$UPM_CACHE/bin/client-tools
PREVIOUS_RELEASES=(0.3.0 0.4.0)

do_browser() {
  lower_priority
  debian_packages chromium
  "$REPO/hack/console" install
}

do_dex() {
  lower_priority
  node build dex
}

# Its database is in memory, so each start has only the test's realm.
do_keycloak() {
  lower_priority
  if [[ -e $KEYCLOAK_DIR/.complete ]]; then return; fi
  local archive=$KEYCLOAK_DIR/keycloak-quarkus-dist-$KEYCLOAK_VERSION.tar.gz
  maven --quiet --non-recursive dependency:copy "-Dartifact=org.keycloak:keycloak-quarkus-dist:$KEYCLOAK_VERSION:tar.gz" "-DoutputDirectory=$KEYCLOAK_DIR"
  tar -xf "$archive" -C "$KEYCLOAK_DIR" --strip-components=1
  rm "$archive"
  JAVA_OPTS="-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1" "$KEYCLOAK_DIR/bin/kc.sh" build --db=dev-mem
  touch "$KEYCLOAK_DIR/.complete"
}

# A virtual environment can't be moved, so it is created in its place, and marked when it is complete.
do_schemathesis() {
  lower_priority
  if [[ -e $SCHEMATHESIS_DIR/.complete ]]; then return; fi
  python_packages "$SCHEMATHESIS_DIR" "schemathesis==$SCHEMATHESIS_VERSION"
  touch "$SCHEMATHESIS_DIR/.complete"
}

# python_packages FOLDER PIP_ARGUMENT…
python_packages() {
  python3 -c 'import ensurepip' 2>/dev/null || debian_packages python3-venv
  python3 -m venv --clear "$1"
  "$1/bin/pip" install --quiet --disable-pip-version-check --only-binary :all: "${@:2}"
}

# conda_package FOLDER PACKAGE=VERSION
conda_package() {
  if [[ -e $1/.complete ]]; then return; fi
  rm -rf "$1"
  MAMBA_ROOT_PREFIX=$UPM_CACHE/mamba micromamba create -y -q -p "$1" -c conda-forge --override-channels "$2"
  touch "$1/.complete"
}

do_hub_mysql() {
  lower_priority
  conda_package "$HUB_MYSQL_DIR" "mysql-server=$HUB_MYSQL_VERSION"
}

# Debezium, Flyway, Django, mysqldump, Celery, RQ and BullMQ, which tests run as declared users.
do_client_tools() {
  lower_priority
  local sources=$REPO/hack/client-tools tools=$CLIENT_TOOLS_DIR complete nodejs
  nodejs=$("$REPO/hack/console" path)
  complete=$tools/.complete-$MYSQL_CLIENT_VERSION-$(cat "$sources"/{pom.xml,requirements.txt,package.json} | sha256sum | cut -c1-16)
  if [[ ! -e $complete ]]; then
    rm -rf "$tools"
    maven --quiet --file "$sources/pom.xml" dependency:copy-dependencies -DincludeScope=runtime "-DoutputDirectory=$tools/lib"
    python_packages "$tools/python" --requirement "$sources/requirements.txt"
    cp "$sources/package.json" "$tools"
    PATH=$nodejs:$PATH npm install --silent --ignore-scripts --omit=optional --no-audit --no-fund --prefix "$tools"
    conda_package "$tools/mysql" "mysql-client=$MYSQL_CLIENT_VERSION"
    touch "$complete"
  fi
  ln -sfn "$nodejs" "$tools/nodejs"
  cp -r "$sources"/{queues,helpers} "$tools"
  "$JAVA_HOME/bin/javac" -proc:none -cp "$tools/lib/*" -d "$tools/classes" "$sources"/*.java
  cp -r "$sources"/{run,store} "$tools"
  install_kafka_tools "$sources/kafka" "$tools/kafka"
}

# install_kafka_tools SOURCES FOLDER
install_kafka_tools() {
  local complete
  complete=$2/.complete-$(sha256sum <"$1/pom.xml" | cut -c1-16)
  if [[ ! -e $complete ]]; then
    rm -rf "$2"
    maven --quiet --file "$1/pom.xml" dependency:copy-dependencies -DincludeScope=runtime "-DoutputDirectory=$2/lib"
    touch "$complete"
  fi
  "$JAVA_HOME/bin/javac" -proc:none -cp "$2/lib/*" -d "$2/classes" "$1"/*.java
  cp "$1/log4j.properties" "$2/classes"
  cp "$1/run" "$2"
}

use_actionlint() {
  conda_package "$UPM_CACHE/bin/actionlint-$ACTIONLINT_VERSION" "actionlint=$ACTIONLINT_VERSION"
  PATH+=:$UPM_CACHE/bin/actionlint-$ACTIONLINT_VERSION/bin
}

use_supply_chain_tools() {
  local package
  for package in "cosign=$COSIGN_VERSION" "osv-scanner=$OSV_SCANNER_VERSION"; do
    conda_package "$UPM_CACHE/bin/${package/=/-}" "$package"
    PATH+=:$UPM_CACHE/bin/${package/=/-}/bin
  done
  "$REPO/hack/cluster/cluster" build registry
  PATH+=:$REGISTRY_DIR
}

do_minio() { conda_package "$MINIO_DIR" "minio-server=$MINIO_VERSION"; }

install_azurite() {
  local path
  if [[ -e $AZURITE_DIR/azurite ]]; then return; fi
  path=$("$REPO/hack/console" path)
  PATH=$path:$PATH npm install --silent --ignore-scripts --prefix "$AZURITE_DIR" "azurite@$AZURITE_VERSION"
  printf '#!/usr/bin/env bash\nexec %q %q "$@"\n' "$path/node" "$AZURITE_DIR/node_modules/.bin/azurite-blob" | install /dev/stdin "$AZURITE_DIR/azurite"
}

do_previous_releases() {
  local version
  lower_priority
  for version in "${PREVIOUS_RELEASES[@]}"; do "$REPO/hack/upm/previous-release" "$UPM_CACHE/bin/upm-$version" "$version"; done
}

# Every statement must work on both stores, so the hub's unit tests run a second time. A failure counts for HubMysqlIT.
hub_unit_tests_on_mysql() {
  test_maven --projects platform/hub "-Dupm.reports=$LOGS/reports/hub-on-mysql" -DtempDir=surefire-hub -Dupm.hub.store=mysql surefire:test 2>&1 |
    tee "$LOGS/hub-on-mysql.maven" || true
  grep -qE 'Tests run: [1-9][0-9]*, Failures: 0, Errors: 0, Skipped: [0-9]+$' "$LOGS/hub-on-mysql.maven" ||
    count_failure hub/HubMysqlIT "the hub's unit tests fail on MySQL, see $LOGS/hub-on-mysql.maven"
}

# Tells the tests where these programs are, and puts Node.js, Helm and kubectl on the PATH.
use_hub_test_tools() {
  PATH=$("$REPO/hack/console" path):$HELM_DIR:$KUBERNETES_DIR:$PATH
  export UPM_KEYCLOAK=$KEYCLOAK_DIR/bin/kc.sh UPM_DEX_SERVER=$DEX_DIR/dex UPM_SCHEMATHESIS=$SCHEMATHESIS_DIR/bin/schemathesis
  if [[ -e $HUB_MYSQL_DIR/.complete ]]; then export UPM_MYSQL_SERVER=$HUB_MYSQL_DIR/bin/mysqld; fi
}
