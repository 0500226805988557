# shellcheck shell=bash
# The catalogue of "./upm test": which tests there are, which tier they are in, which files they depend on and which images they need.
#
# A target is what can be chosen, run and remembered on its own. "SUITE" is a script's checks or a module's unit tests, and "SUITE/CLASS" is
# one integration test. The class-level @Tag annotations of an integration test say the rest:
#
#   quick          It is in the default tier. All others are in the second tier.
#   side-by-side   It may run beside others of its suite.
#   client-tools   It runs the tools of hack/client-tools.
#   scenarios      In acceptance: it runs the suite of upm-scenarios.
#   authors        In acceptance: it builds a plugin's project and needs no node.
#   hub            In acceptance: it needs the hub on the nodes, a browser and the console's dependencies.
#   two-clusters   In acceptance: it also needs a second cluster that is linked to that hub, as "./upm up --clusters 2" creates it.
#   snapshots      In acceptance: it needs the StorageClass btrfs, whose volumes have snapshots.
#   ipv6           In acceptance: it also runs on an IPv6-only node, as a target of the suite "ipv6" in the second tier.
#   mysql, …       In acceptance: it needs the plugin in that folder, and that engine's image.

# "nodes" are acceptance's tests on nodes that run side by side. "alone" are those that break nodes, swap plugins or measure times.
SUITES=(scripts lint pages chart gitops cluster images spi records host testkit scenarios kit agent mysql mysql-router redis zookeeper kafka postgresql
  elasticsearch pgbouncer proxysql api operations runtime cli link hub console acceptance authors musl release nodes alone ipv6 demo readme dockerfile upgrade)
# Suites without classes that are in the second tier.
SLOW_SUITES=(scripts gitops cluster musl release demo readme dockerfile upgrade)
ENGINES=(mysql mysql-router redis zookeeper kafka postgresql elasticsearch pgbouncer proxysql)

declare -A JAVA_FOLDER=([spi]=upm-spi [host]=lib/host [testkit]=sdk/testkit [scenarios]=sdk/scenarios [kit]=sdk/kit
  [agent]=agent/instance-manager [mysql]=plugins/mysql [mysql-router]=plugins/mysql-router [redis]=plugins/redis
  [zookeeper]=plugins/zookeeper [kafka]=plugins/kafka [postgresql]=plugins/postgresql [elasticsearch]=plugins/elasticsearch
  [pgbouncer]=plugins/pgbouncer [proxysql]=plugins/proxysql [api]=lib/api [operations]=lib/operations [runtime]=upm-runtime [cli]=platform/cli
  [records]=lib/records [link]=platform/link [hub]=platform/hub [acceptance]=acceptance)

# Folders with programs in Go.
declare -A GO_FOLDERS=([agent]="agent/launcher agent/mover" [images]="images/agent/install images/libc" [gitops]=hack/gitops-health)

# The images that a plugin's integration tests run in containers.
declare -A SERVER_IMAGES=([mysql]="mysql-8.0 mysql-8.4 mysql-9.7" [redis]="redis-7.0 redis-8 valkey-8 valkey-9" [zookeeper]="zookeeper-3.8 zookeeper-3.9"
  [kafka]="kafka-3.9 kafka-4" [postgresql]="postgresql-15 postgresql-16 postgresql-17 postgresql-18"
  [elasticsearch]="elasticsearch-7 elasticsearch-8 elasticsearch-9 opensearch-2 opensearch-3"
  [pgbouncer]="pgbouncer postgresql-17" [proxysql]="mysql-8.4${PROXYSQL:+ proxysql}")

# Tags that ask for a further image on the nodes.
declare -A TAG_IMAGE=([mysql-9.7]=mysql-9.7 [postgresql-15]=postgresql-15 [base-image]=base [elasticsearch-7]=elasticsearch-7
  [elasticsearch-8]=elasticsearch-8 [opensearch-2]=opensearch-2 [opensearch-3]=opensearch-3 [mysql-8.0]=mysql-8.0 [valkey-9]=valkey-9
  [zookeeper-3.8.4]=zookeeper-3.8.4)

# An input is a file, a pattern or a folder. A folder stands for its files without pages (*.md) and integration tests (*IT.java), which are
# inputs of their own. There are three special inputs: "." is every file, ":pages" every page, and ":code" every file but the pages.
IMAGE_INPUTS="images/build images/lib images/libc images/versions images/base images/packages hack/debian.sh"
CLUSTER_INPUTS="hack/cluster hack/go.sh hack/debian.sh images/stand-ins"
# What runs on a node, whatever the engine. The modules' sources are added from their POMs.
INSTALLED_INPUTS="$IMAGE_INPUTS $CLUSTER_INPUTS agent/instance-manager/jvm.flags agent/launcher agent/mover charts/upm crds images/agent images/runtime
  upm hack/upm/cluster.sh hack/upm/install.sh hack/upm/registry hack/upm/sample.sh"
ACCEPTANCE_SOURCES=acceptance/src/test/java/io/upm/acceptance
NODE_TEST_INPUTS="acceptance/pom.xml acceptance/src/test/resources $ACCEPTANCE_SOURCES/node/support $ACCEPTANCE_SOURCES/author/Local*.java
  $ACCEPTANCE_SOURCES/docs/Pages.java $ACCEPTANCE_SOURCES/docs/PageCommands.java $ACCEPTANCE_SOURCES/docs/NamedMetrics.java"
INSTALLED_MODULES="upm-runtime platform/cli agent/instance-manager sdk/kit"
# What the hub on a node adds to those.
HUB_INPUTS="images/hub hack/console hack/nodejs.sh hack/upm/hub.sh hack/upm/second-cluster.sh platform/hub/console"
# The test fixtures that the command line tool's tests borrow from other modules.
CLI_FIXTURES="lib/api/src/test lib/operations/src/test upm-runtime/src/test"
# What each release has written.
RELEASED_FIXTURES='acceptance/released/[0-9]*'

# What a suite's checks or unit tests read, besides their module and the modules that it depends on.
declare -A SUITE_INPUTS=([scripts]=:code [lint]="upm mvnw .ci .github .shellcheckrc hack images" [pages]=":pages examples hack/upm/check-pages hack/upm/release.sh"
  [chart]="charts crds hack/cluster/versions.env hack/upm/checks.sh" [cluster]="$CLUSTER_INPUTS"
  [images]="images/agent/install images/libc hack/go.sh" [testkit]=upm-spi/api [kit]=$RELEASED_FIXTURES
  [agent]="agent/launcher agent/mover hack/go.sh $RELEASED_FIXTURES"
  [mysql]=docs/reference/mysql.md [mysql-router]=docs/reference/mysql-router.md [redis]="docs/reference/redis*.md examples/redis-*.yaml"
  [zookeeper]=docs/reference/zookeeper.md [kafka]=docs/reference/kafka.md [postgresql]=docs/reference/postgresql.md
  [elasticsearch]="docs/reference/elasticsearch.md docs/reference/kibana.md"
  [pgbouncer]=docs/reference/pgbouncer.md [proxysql]=docs/reference/proxysql.md
  [api]="crds plugins/*/crds $RELEASED_FIXTURES" [operations]="lib/api/src/test upm-runtime/src/main/java/io/upm/runtime" [runtime]=lib/api/src/test
  [cli]="$CLI_FIXTURES docs/reference/cli.md" [hub]="docs/hub/workflows.md $RELEASED_FIXTURES" [acceptance]=.
  [console]="platform/hub/console platform/hub/src/main/resources/openapi.yaml hack/console hack/nodejs.sh"
  [release]="$INSTALLED_INPUTS LICENSE examples/demo.yaml plugins/*/pom.xml plugins/*/src/main/assembly sdk/testkit/src/main
    sdk/scenarios/pom.xml sdk/scenarios/src/main examples/memcached-plugin hack/upm/check-assembly.sh images/podman-setup
    .github/osv-scanner.toml
    hack/upm/check-publishing hack/upm/check-supply-chain.sh hack/upm/publish-release hack/upm/scan-release hack/upm/third-party
    hack/package-cli hack/upm/build.sh hack/upm/check-release hack/upm/release hack/upm/release.sh hack/upm/release/INSTALL.md"
  [readme]="$INSTALLED_INPUTS README.md examples/demo.yaml examples/redis-cluster.yaml images hack/upm"
  [dockerfile]="$INSTALLED_INPUTS Dockerfile .dockerignore mvnw pom.xml images/hub images/lay-out hack/package-cli hack/upm/check-dockerfile"
  [upgrade]="$INSTALLED_INPUTS hack/upm/check-upgrade hack/upm/check-upgrade-defaults.sh hack/upm/installed-release.sh hack/upm/previous-release"
  [gitops]="examples/gitops hack/gitops-health hack/go.sh crds platform/hub/src/test/resources/recorded"
  [musl]="$INSTALLED_INPUTS images/musl hack/upm/checks.sh"
  [demo]="$INSTALLED_INPUTS kubectl-upm examples/demo.yaml hack/upm/build.sh hack/upm/check-demo hack/upm/demo.sh hack/upm/up.sh")

# The same for a suite's integration tests, and for single ones.
declare -A CLASS_INPUTS=([agent]="agent/launcher agent/mover" [mysql]=agent/mover [postgresql]=agent/mover [elasticsearch]=agent/mover
  [runtime]="crds lib/api/src/test $CLUSTER_INPUTS" [cli]="crds $CLI_FIXTURES $CLUSTER_INPUTS"
  [hub]="charts/upm crds hack/console hack/nodejs.sh $CLUSTER_INPUTS" [ApiFuzzIT]=hack/upm/test-servers.sh [OidcIT]=hack/upm/test-servers.sh
  [KeycloakIT]=hack/upm/test-servers.sh [HubJourneyIT]=examples/etcd-plugin [WorkflowApiIT]=docs/hub/workflows.md [HubCliIT]="platform/cli/src/main platform/cli/pom.xml"
  [ToolLauncherIT]="hack/package-cli hack/upm/release" [SameWritesIT]="platform/cli/src/main platform/cli/pom.xml"
  [ipv6]=hack/upm/ipv6.sh [authors]="$ACCEPTANCE_SOURCES/author examples/etcd-plugin examples/replicas-plugin"
  [PagesIT]=":pages plugins/*/crds plugins/*/src/main" [NewPluginIT]=docs/plugins/authors.md [EtcdExampleIT]=examples/etcd-plugin
  [PostgresDisasterRecoveryIT]="docs/operate/disaster-recovery.md examples/unpack-backup.py"
  [MysqlAwkwardRestoreIT]=plugins/mysql/src/test/resources/awkward [PostgresAwkwardRestoreIT]=plugins/postgresql/src/test/resources/awkward
  [MysqlScenariosIT]=plugins/mysql/src/test/resources/awkward [PostgresScenariosIT]=plugins/postgresql/src/test/resources/awkward
  [JobQueuesIT]="docs/operate/databases.md docs/redis/clients.md" [RedisWorkersIT]="docs/operate/databases.md docs/redis/clients.md"
  [MysqlRecoverCommandIT]=plugins/mysql/src/test/resources/awkward [PostgresRecoverCommandIT]=plugins/postgresql/src/test/resources/awkward
  [TwoClustersIT]=plugins/postgresql/src/test/resources/awkward [TutorialIT]=docs/tutorial.md
  [BucketAuthenticationIT]="$RELEASED_FIXTURES $ACCEPTANCE_SOURCES/node/support/Release*.java plugins/mysql/src/main plugins/postgresql/src/main"
  [ReleasedResourcesIT]="$RELEASED_FIXTURES plugins/*/crds plugins/*/src/main" [MysqlReleasedBackupsIT]=$RELEASED_FIXTURES
  [PostgresReleasedBackupsIT]=$RELEASED_FIXTURES [RedisReleasedBackupsIT]=$RELEASED_FIXTURES [ZookeeperReleasedBackupsIT]=$RELEASED_FIXTURES
  [ElasticsearchReleasedBackupsIT]=$RELEASED_FIXTURES
  [MysqlDisasterRecoveryIT]=docs/operate/disaster-recovery.md
  [KafkaDeclaredToolsIT]="docs/kafka/topics.md docs/kafka/mirroring.md")

# What tests on nodes read for an engine, besides its plugin, its image and its examples.
declare -A ENGINE_INPUTS=([mysql]=examples/documented [kafka]=plugins/kafka/src/test/clients)

# Fills TARGETS, and by class CLASS_FILE and CLASS_TAGS, whose words have a space on both sides.
read_catalogue() {
  local suite file class tags
  TARGETS=()
  declare -gA CLASS_FILE=() CLASS_TAGS=() MODULE_SOURCES=()
  for suite in "${SUITES[@]}"; do
    if [[ ! $suite =~ ^(authors|nodes|alone|ipv6)$ ]]; then TARGETS+=("$suite"); fi
    [[ -n ${JAVA_FOLDER[$suite]:-} ]] || continue
    while read -r file tags; do
      class=${file##*/} class=${class%.java}
      CLASS_FILE[$class]=$file CLASS_TAGS[$class]=" $tags "
      if [[ $suite != acceptance ]]; then
        TARGETS+=("$suite/$class")
      elif has_tag "$class" authors; then
        TARGETS+=("authors/$class")
      elif has_tag "$class" side-by-side; then
        TARGETS+=("nodes/$class")
      else
        TARGETS+=("alone/$class")
      fi
      if has_tag "$class" ipv6; then TARGETS+=("ipv6/$class"); fi
    done < <(integration_tests "${JAVA_FOLDER[$suite]}")
  done
}

# integration_tests FOLDER: prints "FILE TAG…" for each, with the tag "lengthy" for @Lengthy, and "uses:CLASS" for each integration test that its code names.
integration_tests() (
  cd "$REPO" || return
  [[ -d $1/src/test/java ]] || return 0
  # shellcheck disable=SC2016 # awk's own fields
  find "$1/src/test/java" -name '*IT.java' -print0 | sort -z | xargs -0r awk -F'"' '
    FNR == 1 { printf "%s%s", (NR > 1 ? "\n" : ""), FILENAME }
    /^@Tag\("/ { printf " %s", $2 }
    /^@Lengthy/ { printf " lengthy" }
    !/^ *(\/?\*|\/\/)/ {
      for (rest = $0; match(rest, /[A-Z][A-Za-z0-9]*IT[^A-Za-z0-9_]/); rest = substr(rest, RSTART + RLENGTH)) {
        class = substr(rest, RSTART, RLENGTH - 1)
        if (!named[FILENAME, class]++) printf " uses:%s", class
      }
    }
    END { print "" }'
)

has_tag() { [[ ${CLASS_TAGS[$1]:-} == *" $2 "* ]]; }

# is_quick TARGET: whether it is in the default tier.
is_quick() {
  if [[ $1 == */* ]]; then [[ $1 != ipv6/* ]] && has_tag "${1#*/}" quick; else [[ " ${SLOW_SUITES[*]} " != *" $1 "* ]]; fi
}

# is_shortened TARGET: whether this run leaves out some of its tests: the mutants and most histories of the simulations, and the Go tests
# of the agent that start an S3 server. The gate shortens two classes.
is_shortened() { is_shortened_by_gate "$1" || { ((DEFAULT_TIER)) && [[ " acceptance agent ${ENGINES[*]} " == *" $1 "* ]]; }; }

# engine_of TARGET: prints the engine whose own behaviour it tests, or "any".
engine_of() { engine_of_file "${CLASS_FILE[${1#*/}]:-}"; }

engine_of_file() {
  if [[ $1 =~ (^plugins|/acceptance/node)/([^/]+)/ && " ${ENGINES[*]} " == *" ${BASH_REMATCH[2]} "* ]]; then echo "${BASH_REMATCH[2]}"; else echo any; fi
}

needs_control_planes() { [[ $1 == runtime || $1 == cli || $1 == hub ]]; }

# needs_hub TARGET: whether it needs the hub's image, and on nodes the hub itself.
needs_hub() { [[ $1 =~ ^(demo|release|readme|upgrade)$ ]] || { runs_on_nodes "$1" && has_tag "${1#*/}" hub; }; }

needs_second_cluster() { runs_on_nodes "$1" && has_tag "${1#*/}" two-clusters; }

needs_hub_mysql() { [[ $1 =~ ^hub/(HubMysql|HubMigration|HubRunsOnMysql)IT$ ]]; }

needs_snapshots() { has_tag "${1#*/}" snapshots; }

needs_client_tools() { has_tag "${1#*/}" client-tools; }

needs_browser() { [[ $1 == hub/Console*IT || $1 == hub/OidcIT ]] || { runs_on_nodes "$1" && has_tag "${1#*/}" hub; }; }

runs_on_nodes() { [[ $1 == nodes/* || $1 == alone/* || $1 == ipv6/* ]]; }

runs_in_containers() { [[ $1 == */* && $1 != *PackageIT && -n ${SERVER_IMAGES[${1%/*}]:-} ]]; }

# images_of TARGET: prints the engines' images that it needs, one a line.
images_of() {
  local tag
  if [[ $1 == demo ]]; then echo "${NODE_IMAGE[mysql]}"; fi
  if runs_in_containers "$1"; then tr ' ' '\n' <<<"${SERVER_IMAGES[${1%/*}]}"; fi
  runs_on_nodes "$1" || return 0
  for tag in ${CLASS_TAGS[${1#*/}]}; do
    can_build_image "$tag" || continue
    if [[ -n ${NODE_IMAGE[$tag]:-${TAG_IMAGE[$tag]:-}} ]]; then echo "${NODE_IMAGE[$tag]:-${TAG_IMAGE[$tag]}}"; fi
    # The upgrade from the previous major version is a lengthy test.
    if ((LONG)) && [[ $tag == kafka ]]; then echo kafka-3.9; fi
  done
}

# print_inputs TARGET…: prints "TARGET INPUT" for each input of each, with the patterns expanded.
print_inputs() (
  local target input
  cd "$REPO" || return
  for target; do
    collect_inputs "$target"
    # shellcheck disable=SC2086 # words and patterns
    for input in $INPUTS; do echo "$target $input"; done
  done
)

# collect_inputs TARGET: into INPUTS.
collect_inputs() {
  local suite=${1%/*} class=${1#*/} tag
  if [[ $1 == */* ]]; then
    INPUTS="${CLASS_FILE[$class]} ${CLASS_INPUTS[$suite]:-} ${CLASS_INPUTS[$class]:-}"
    for tag in ${CLASS_TAGS[$class]}; do
      if [[ $tag == uses:* && $tag != "uses:$class" ]]; then INPUTS+=" ${CLASS_FILE[${tag#uses:}]:-}"; fi
    done
  else
    INPUTS=${SUITE_INPUTS[$suite]:-}
  fi
  case $suite in
    nodes | alone | ipv6)
      INPUTS+=" $INSTALLED_INPUTS $NODE_TEST_INPUTS ${CLASS_FILE[$class]%/*}"
      add_module_sources "$INSTALLED_MODULES sdk/testkit"
      if has_tag "$class" scenarios; then add_module_sources sdk/scenarios; fi
      for tag in "${ENGINES[@]}"; do
        if has_tag "$class" "$tag"; then add_engine_inputs "$tag"; fi
      done
      ;;
    authors) INPUTS+=" acceptance/pom.xml"; add_module_sources "platform/cli sdk/scenarios sdk/kit" ;;
    musl) add_module_sources agent/instance-manager ;;
    release | readme) add_module_sources "$INSTALLED_MODULES" ;;
    upgrade) add_module_sources "$INSTALLED_MODULES"; for tag in "${ENGINES[@]}"; do add_engine_inputs "$tag"; done ;;
    demo) add_module_sources "$INSTALLED_MODULES"; add_engine_inputs mysql ;;
    *) if [[ -n ${JAVA_FOLDER[$suite]:-} ]]; then INPUTS+=" ${JAVA_FOLDER[$suite]}"; add_module_sources "${JAVA_FOLDER[$suite]}"; fi ;;
  esac
  if needs_client_tools "$1"; then INPUTS+=" hack/client-tools"; fi
  if needs_hub "$1"; then INPUTS+=" $HUB_INPUTS"; add_module_sources platform/hub; fi
  if runs_in_containers "$1"; then INPUTS+=" $IMAGE_INPUTS images/podman-setup images/$suite"; fi
}

add_engine_inputs() { INPUTS+=" plugins/$1/pom.xml plugins/$1/src/main plugins/$1/crds images/$1 examples/$1*.yaml ${ENGINE_INPUTS[$1]:-}"; }

# add_module_sources "FOLDER…": adds the POMs and main sources of these modules and of all that they depend on, but not their tests.
add_module_sources() {
  local folder needed
  INPUTS+=" pom.xml .mvn"
  for folder in $1; do
    if [[ -z ${MODULE_SOURCES[$folder]:-} ]]; then
      for needed in $(needed_modules "$folder"); do MODULE_SOURCES[$folder]+=" $needed/pom.xml $needed/src/main"; done
    fi
    INPUTS+=${MODULE_SOURCES[$folder]}
  done
}

# An awk function: fills "found" with the inputs that contain the file, by the rules above.
# shellcheck disable=SC2034 # for plan.sh
INPUTS_CONTAINING='
  function inputs_containing(file, found,   page, folder) {
    split("", found)
    page = file ~ /\.md$/ && file !~ /\/src\//
    found[file]; found["."]; found[page ? ":pages" : ":code"]
    if (page || file ~ /IT\.java$/ && file !~ /^examples\/|\/src\/main\//) return
    for (folder = file; sub(/\/[^\/]*$/, "", folder); ) found[folder]
  }'
