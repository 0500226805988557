# shellcheck shell=bash
# Sourced by ./check: tests of suites.sh and plan.sh, which choose what "./upm test" runs.
# shellcheck disable=SC2016 # single quotes are for the shell that "suites" starts

suites 'read_catalogue; print_inputs "${TARGETS[@]}"' >"$WORK/inputs"

# chosen_by FILE: prints the targets that a change of the file chooses, on one line.
chosen_by() {
  [[ -e $TREE/$1 ]] || { echo "there is no $1"; return 1; }
  suites "TARGETS=(); print_inputs() { cat $WORK/inputs; }; targets_reading <<<$1" | xargs
}

chooses() { [[ " $(chosen_by "$1") " == *" $2 "* ]]; }

chooses_not() { [[ -e $TREE/$1 ]] && ! chooses "$@"; }

chooses_only() { diff <(chosen_by "$1") <(echo "$2"); }

# listed OPTION…: prints what "./upm test" would run with them, on one line with a space on both sides of each.
listed() { echo " $(suites "find_test_tools() { :; }; read_costs() { :; }; describe_cost() { :; }; run_test --list $*" 2>&1 | tr '\n' ' ')"; }

# changes_one_engine ENGINE: a change in its plugin chooses every test with that engine's servers, and none with another engine's.
# A proxy's tests in containers start those servers without their plugin, so they count as another engine's.
changes_one_engine() {
  local source
  source=$(cd "$TREE" && find "plugins/$1/src/main/java" -name '*Plugin.java' -print -quit)
  suites "
    read_catalogue; chosen=' $(chosen_by "$source") '; found=0
    for target in \"\${TARGETS[@]}\"; do
      images=\$(images_of \$target)
      if [[ \$images == *$1* && ! \$target =~ ^(pgbouncer|proxysql)/ ]]; then
        found=1
        [[ \$chosen == *\" \$target \"* ]] || die \"\$target is missing\"
      elif [[ -n \$images && \$chosen == *\" \$target \"* ]]; then
        die \"\$target is another engine's\"
      fi
    done
    ((found))"
}

since_commit() {
  (
    cd "$TREE" && git init -q . && git add -A && git -c user.name=a -c user.email=a@b.c commit -qm a
    echo >>docs/redis/README.md
    echo new >docs/new-page.md
  )
  listed --changed=HEAD
}

after_move() {
  git -C "$TREE" mv plugins/redis/src/main/assembly/plugin.xml bench/plugin.xml
  listed --changed=HEAD
  git -C "$TREE" mv bench/plugin.xml plugins/redis/src/main/assembly/plugin.xml
}

# Each path outside of its module that a test names must be in one of its inputs: Path.of("..", "docs", …), Path.of("../../agent/mover").
# An integration test's own file is compared with its own inputs, any other file with those of all tests that may use it.
all_that_tests_read() {
  local suite folder file path targets result=0
  while read -r suite folder; do
    while IFS=: read -r file path; do
      path=$(realpath -m --relative-to="$TREE" "$TREE/$folder/${path#Path.of(}")
      if [[ $path == . || $path == "${folder%/*}" ]]; then continue; fi
      case $file in
        *IT.java) targets="\w[^/]*/$(basename "$file" .java)" ;;
        *Test.java) targets=$suite ;;
        */acceptance/node/*) targets='(nodes|alone)/\w+' ;;
        *) targets="$suite(/\w+)?" ;;
      esac
      if ! grep -qE "^$targets (\.|$path|$path/.*|${path%/*}|${path%/*/*})$" "$WORK/inputs"; then
        echo "${file##*/} reads $path, which is none of its inputs"
        result=1
      fi
    done < <(grep -roHP 'Path\.of\("\.\.("?, "[^"]*|[^"]*)*' "$TREE/$folder/src/test" | tr -d '" ' | tr , / | sort -u)
  done < <(suites 'for suite in "${!JAVA_FOLDER[@]}"; do echo "$suite ${JAVA_FOLDER[$suite]}"; done')
  return "$result"
}

# The same for the classes that tests on nodes import from acceptance's other packages.
all_that_node_tests_import() {
  local class
  while read -r class; do
    grep -q "^nodes/.*/${class//.//}.java$" "$WORK/inputs" || { echo "$class is not an input of the tests on nodes"; return 1; }
  done < <(grep -rhoP 'io\.upm\.acceptance\.(?!node)[a-z]+\.[A-Z]\w+' "$TREE/acceptance/src/test/java/io/upm/acceptance/node" | sort -u)
}

every_input_exists() {
  local input result=0
  while read -r input; do
    # Not every engine has CRDs of its own.
    if [[ ! -e $TREE/$input && $input != plugins/*/crds ]]; then echo "there is no $input"; result=1; fi
  done < <(cut -d' ' -f2 "$WORK/inputs" | grep -v '^:\|^acceptance/src/main$' | sort -u)
  return "$result"
}

every_class_is_in_a_tier() {
  diff <(cd "$TREE" && find . -name '*IT.java' ! -path './examples/*' ! -path '*/src/main/*' -printf '%f\n' | sort) \
    <(listed --all | tr ' ' '\n' | sed -n '/^ipv6/d; s|.*/\(.*\)|\1.java|p' | sort)
}

new_class_tier() {
  local file=$TREE/plugins/redis/src/test/java/io/upm/plugin/redis/it/BrandNewIT.java result=0
  echo 'class BrandNewIT {}' >"$file"
  [[ $(listed) != *BrandNewIT* && $(listed --all) == *" redis/BrandNewIT "* ]] || result=1
  rm "$file"
  return "$result"
}

# remembers TARGET RESULT [VALUE [SETTING]]: as a run would.
remembers() { suites "read_catalogue; declare -A CHOSEN=([$1]=1); ${4:-:}; plan_targets ignore-cache; remember_result ${*:1:3}"; }

# verdict TARGET: prints what a continued run does with it.
verdict() {
  suites "read_catalogue; declare -A CHOSEN=([$1]=1); ${2:-:}; plan_targets use-cache"'
    echo "due: ${#DUE[@]}, unsafe: ${#UNSAFE[@]}, earlier: $EARLIER"'
}

# reruns TARGET COMMAND: whether a target that has passed is due again after the command.
reruns() { remembers "$1" passed 7 && says "earlier: 7" verdict "$1" && says "due: 1" verdict "$@"; }

stays_unsafe() {
  remembers redis/SentinelIT unsafe /logs && remembers redis/SentinelIT passed 3 && says "due: 0, unsafe: 1" verdict redis/SentinelIT &&
    says "due: 0, unsafe: 1" verdict redis/SentinelIT LONG=1
}

long_pass_counts() { remembers link passed 5 LONG=1 && says "earlier: 5" verdict link LONG=0; }

fails_after_passing() { remembers kit passed 7 && remembers kit failed && says "due: 1" verdict kit; }

after_newer_image() {
  remembers redis/TlsIT passed 7 && touch -d '1 minute ago' "$WORK"/results/* || return 1
  touch "$WORK/images/redis-8-0123456789abcdef.tar"
  says "due: 1" verdict redis/TlsIT
}

REDIS_PLUGIN=plugins/redis/src/main/java/io/upm/plugin/redis/RedisPlugin.java
DEFAULT_TIER_LIST=$(listed)

for engine in Mysql Postgres Redis Kafka Zookeeper Elasticsearch; do
  check "the default tier has the smoke test of $engine" says " nodes/${engine}SmokeIT " echo "$DEFAULT_TIER_LIST"
done
check "… and the controllers' tests" says " runtime/ControllersIT " echo "$DEFAULT_TIER_LIST"
check "… but no test in containers" not_says redis/ServerIT echo "$DEFAULT_TIER_LIST"
check "--all has every integration test" every_class_is_in_a_tier
check "a new integration test is in the second tier" new_class_tier
check "a suite can be named by its folder" says " redis redis/" listed plugins/redis/
check "an engine's name includes its tests on nodes" says " alone/RedisFaultsIT " listed redis
check "the smoke tests also run on an IPv6-only node" says " ipv6/RedisSmokeIT " listed ipv6
check "… but not in the default tier" not_says ipv6/ echo "$DEFAULT_TIER_LIST"
check "… or for their own name" not_says ipv6/ listed RedisSmokeIT
check "nodes-mysql names MySQL's tests on nodes" says " nodes/BackupIT " listed nodes-mysql
check "a class can be named" says " redis/TlsIT " listed TlsIT
check "an unknown suite is refused with those that exist" says 'no suite "mysq"; there are: scripts' listed mysq

for engine in mysql redis zookeeper kafka postgresql; do
  check "a change in the $engine plugin runs its tests on servers and nodes, and no other engine's" changes_one_engine "$engine"
done
check "a change in MySQL Router's plugin runs its test on nodes" chooses plugins/mysql-router/pom.xml nodes/InnodbClusterIT
check "a change in a module that a plugin uses runs that plugin's tests" chooses sdk/kit/pom.xml redis/ServerIT
check "… also through another module" chooses upm-spi/pom.xml redis/ServerIT
check "… but a change in that module's tests doesn't" chooses_not sdk/testkit/src/test/java/io/upm/testkit/DataSafetyTest.java redis/ServerIT
check "a change in the runtime's test fixtures runs the tool's tests" \
  chooses upm-runtime/src/test/java/io/upm/runtime/testing/TestCluster.java cli/PluginCommandsIT
check "a change in an engine's image runs its tests" chooses images/redis/build.sh redis/ServerIT
check "… and not another engine's" chooses_not images/redis/build.sh nodes/MysqlSmokeIT
check "a change in the node's scripts runs the tests on nodes" chooses hack/cluster/versions.env nodes/RedisSmokeIT
check "a change in a program runs the tests that start it" chooses agent/mover/main.go mysql/PhysicalBackupIT
check "a change in an example runs the tests that apply it" chooses examples/redis-replication.yaml nodes/RedisSmokeIT
check "a change in an integration test runs no other" \
  chooses_only plugins/redis/src/test/java/io/upm/plugin/redis/it/TlsIT.java "scripts redis/TlsIT acceptance"
check "a change in a page runs only the docs' tests" chooses_only docs/mysql/failover.md "pages acceptance nodes/PagesIT"
check "… and the test that generates it" chooses_only docs/reference/kafka.md "pages kafka acceptance nodes/PagesIT"
check "--changed asks git for changed and new files" test "$(since_commit)" = " pages acceptance nodes/PagesIT "
check "… and counts a moved file at its old place, too" says " redis/ServerIT " after_move
check "a suite's inputs include all that its tests read" all_that_tests_read
check "… and import" all_that_node_tests_import
check "the agent's flags are an input of the tests on nodes" chooses agent/instance-manager/jvm.flags nodes/RedisSmokeIT
check "every input exists" every_input_exists

remembers spi passed 7
CONTINUED_LIST=$(listed --all)
check "--all continues after what has passed" not_says " spi " echo "$CONTINUED_LIST"
check "… with the rest" says " host " echo "$CONTINUED_LIST"
check "… unless --no-cache is given" says " spi " listed --all --no-cache
check "the default tier doesn't use the cache" says " spi " listed
check "a named suite doesn't use it either" says " spi " listed spi
check "--long doesn't count what passed without it" says " spi " listed --long
check "… but a pass with --long counts without it" long_pass_counts
check "a test runs again when its input changes" reruns redis/ServerIT "echo >>$TREE/$REDIS_PLUGIN"
check "… or Java" reruns host "echo 26 >$WORK/java/release"
check "… or Kubernetes" reruns host KUBERNETES_VERSION=v2
check "… or its engine's image" after_newer_image
check "… or after it has failed" fails_after_passing
check "a plugin's shortened simulations don't count for --all" says "due: 1" \
  verdict kafka 'DEFAULT_TIER=1; plan_targets ignore-cache; remember_result kafka passed 7; DEFAULT_TIER=0'
check "a test that lost a write stays failed, even if it passes later" stays_unsafe
check "a suite waits for all before it in its lane, of which some may be left out" says "test_agent test_mysql" \
  suites 'DUE=(); CONTAINER_IMAGES=(); DEMO_TITLE=; declare_tests; echo "${STEP_LATER[test_redis]}"'
check "only the images of the chosen tests are built" says "nodes: redis-8 valkey-9; containers: redis-7.0 redis-8 valkey-8 valkey-9." \
  suites 'parse_test_options redis; plan_targets ignore-cache; plan_images; echo "nodes: ${ENGINE_IMAGES[*]}; containers: ${CONTAINER_IMAGES[*]}."'
