# shellcheck shell=bash
# Sourced by ./check: tests of hack/console and hub.sh, and of how "./upm" builds, installs and tests the hub.
# shellcheck disable=SC2016 # single quotes are for the shell that "suites" starts

# A checkout with a console of one file, and an npm that reports its calls.
mkdir -p "$WORK"/console/{hack,bin,platform/hub/console,platform/hub/src/main/resources}
cp "$HERE"/../{console,nodejs.sh} "$WORK/console/hack/"
touch "$WORK"/console/platform/hub/console/{package.json,package-lock.json,openapi-ts.config.ts,page.ts,../src/main/resources/openapi.yaml}
install /dev/stdin "$WORK/console/bin/npm" <<'SCRIPT'
#!/bin/sh
case "$1 $3" in
  ci*) echo "npm ci"; rm -rf node_modules; mkdir node_modules ;;
  *generate) echo "npm generate"; mkdir -p src/api; touch src/api/index.ts ;;
  *) echo "npm build"; rm -rf dist && mkdir dist && cp page.ts dist/ ;;
esac
SCRIPT
printf '#!/bin/sh\necho "v${NODEJS:-26.0.0}"\n' | install /dev/stdin "$WORK/console/bin/node"
printf '#!/bin/sh\nmkdir -p "$5/bin"\n' | install /dev/stdin "$WORK/console/bin/micromamba"

console() { PATH=$WORK/console/bin:$PATH UPM_CACHE=$WORK/console/cache "$WORK/console/hack/console" "$@"; }

# npm_calls "CALL…" [FILE]: whether a build makes exactly these calls, after a change of the file.
npm_calls() {
  if (($# > 1)); then echo >>"$WORK/console/platform/hub/console/$2"; fi
  diff <(console build "$WORK/console/copy" 2>&1 | sed -n 's/^npm //p' | xargs) <(echo "$1")
}

copies_only_the_build() {
  touch "$WORK/console/copy/outdated.js"
  npm_calls "" && [[ $(ls -A "$WORK/console/copy") == page.ts ]]
}

check "the console's first build installs its dependencies" npm_calls "ci generate build"
check "… an unchanged console isn't built again, but replaces its copy" copies_only_the_build
check "… a changed source builds it" npm_calls build page.ts
check "… a changed contract generates its client again" npm_calls "generate build" ../src/main/resources/openapi.yaml
check "… and a changed lock file installs again" npm_calls "ci generate build" package-lock.json
check "the Node.js on the PATH builds it" says "$WORK/console/bin" console path
NODEJS=24.11.0 check "… or conda-forge's if that is too old" says "$WORK/console/cache/bin/nodejs-" console path
check "up names a missing Node.js" says "Node.js 26" without "node micromamba" run_up
check "… unless the hub is left out" not_says Node.js without "node micromamba" "run_up --no-hub"

steps_of_up() { suites "DEMO_TITLE=; $1; declare_up do_java; echo \"\${STEPS[*]}\""; }

# steps_of_tests OPTION…
steps_of_tests() {
  suites "
    find_test_tools() { :; }; remove_own() { :; }; new_logs() { echo $WORK/planned; }; DEMO_TITLE=
    run_steps() { echo \" \${STEPS[*]} \"; exit; }; run_test $*"
}

# Edits a module that only this test has, so that no cache has it.
builds_hub_after_no_hub() {
  echo "<!-- $RANDOM -->" >>"$TREE/platform/hub/pom.xml"
  echo "<!-- $RANDOM -->" >>"$TREE/platform/cli/pom.xml"
  suites '
    HOME=$UPM_CACHE; install -D /dev/null "$CLI_JAR"; maven_beside_console() { echo "$*"; }
    HUB=0; do_java | grep -F "!platform/hub"; java_is_built
    HUB=1; if java_is_built; then die "the hub counts as built"; fi
    do_java | grep -F -- "--projects !acceptance package"; java_is_built
    HUB=0; java_is_built'
}

dependencies_are_no_sources() {
  suites '
    before=$(sources_fingerprint; fingerprint_of platform/hub)
    install -D /dev/null "$REPO/platform/hub/console/node_modules/a/src/a.js"; install -D /dev/null "$REPO/platform/hub/console/dist/a.js"
    install -D /dev/null "$REPO/platform/hub/console/src/api/a.ts"
    [[ $(sources_fingerprint; fingerprint_of platform/hub) == "$before" ]]'
}

# values_with ANSWER: the hub's values in a cluster whose storage classes have this default, and that has no PVC.
values_with() {
  suites "archive_of() { echo hub-1.tar; }; image_reference() { echo image; }; kube() { [[ \$2 == storageclasses ]] && echo $1; }; hub_values"
}

# forwards COMMANDS: runs them with a socat that only stays in its place.
forwards() {
  printf '#!/bin/sh\necho "$$ $*" >%s\nexec tail -f /dev/null\n' "$WORK/forwarder" | install /dev/stdin "$WORK/console/bin/socat"
  suites "
    export KUBECONFIG=$WORK/console/bin/socat PATH=$WORK/console/bin:\$PATH; rm -f $WORK/forwarder
    kube() { echo 10.0.0.1 80; }; host_and_port() { echo \$1:\$2; }; curl() { until [[ -s $WORK/forwarder ]]; do sleep 0.1; done; }; is_listening() { [[ \$1 == 8480 ]]; }
    trap stop_hub_forwarding EXIT; start_hub_forwarding; $1"
}

stops_forwarding() {
  forwards '' && timeout 30 bash -c 'while grep -qs . "/proc/$1/cmdline"; do sleep 0.1; done' bash "$(cut -d' ' -f1 "$WORK/forwarder")" &&
    ! compgen -G "$WORK/hub-forwarding-*"
}

SHOW_HUB='hub_address() { echo http://h; }; cli() { echo "http://h/login#token=t"; }; show_hub'

check "up installs the hub" says load_hub steps_of_up :
check "… unless it is left out" not_says hub steps_of_up HUB=0
check "a build without the hub isn't taken for one with it" builds_hub_after_no_hub
check "the console's dependencies and output aren't sources" dependencies_are_no_sources
check "the hub keeps its data in a cluster with a default storage class" not_says persistence values_with true
check "… and starts without one" says "persistence: {enabled: false}" values_with false
check "the hub's address is the first free port" says "http://127.0.0.1:8481" forwards hub_address
check "… on the loopback interface only" says "TCP-LISTEN:8481,bind=127.0.0.1," forwards "cat $WORK/forwarder"
check "stopping it leaves no process and no file" stops_forwarding
CI='' check "up prints the login link" says "login#token=t" suites "$SHOW_HUB"
CI=true check "… but not into the log of CI" not_says token suites "$SHOW_HUB"

for target in link hub console hub/HubApiIT hub/ConsoleSmokeIT; do
  check "the default tier has $target" says " $target " echo "$DEFAULT_TIER_LIST"
done
check "… but not the hub's other integration tests" not_says " hub/OidcIT " echo "$DEFAULT_TIER_LIST"
check "tests on nodes don't install the hub" not_says load_hub steps_of_tests smoke
check "… unless they need it" says " load_hub " steps_of_tests HubJourneyIT
check "the console's browser tests get a browser" says " browser " steps_of_tests ConsoleIT
check "… also those of the tickets" says " browser " steps_of_tests ConsoleTicketsIT
check "… and the hub's unit tests don't" not_says " browser " steps_of_tests HubApiIT
check "a change in the console runs its browser tests" chooses platform/hub/console/package.json hub/ConsoleIT
check "… and the journey on nodes" says /HubJourneyIT chosen_by platform/hub/console/package.json
check "… but no other test on nodes" chooses_not platform/hub/console/package.json nodes/RedisSmokeIT
check "a change in the hub's roles runs the API's tests" chooses charts/upm/templates/hub-roles.yaml hub/HubApiIT
check "a test with two clusters gets the second one" says " join " steps_of_tests TwoClustersIT
check "… and other tests of the hub don't" not_says second steps_of_tests HubJourneyIT
check "up refuses three clusters" says "must be 1 or 2" suites "run_up --clusters 3"
check "… and two without the hub" says "needs the hub" suites "run_up --clusters 2 --no-hub"
check "… or beside a cluster of the user's" says "Unset KUBECONFIG" suites "FOREIGN=1; run_up --clusters 2"
check "the tests of the MySQL store get a server" says " hub_mysql " steps_of_tests HubMigrationIT
check "… and the default tier doesn't" not_says hub_mysql steps_of_tests
