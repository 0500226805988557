# shellcheck shell=bash
# A hub for the cases of bench/growth/run. It is the built one with the chart's memory limit, and has its own accounts.

# shellcheck source=/dev/null
. "$REPO/hack/upm/tools.sh"

HUB=http://127.0.0.1:18490/api/v1

# hub PATH [BODY]: sends a GET, or with a body a POST. The answer is in $WORK/answer.
hub() {
  curl --silent --show-error --fail-with-body --noproxy '*' --cookie "$WORK/cookies" --cookie-jar "$WORK/cookies" --output "$WORK/answer" \
    --header 'X-Requested-With: bench' ${2:+--json "$2"} "$HUB$1" || die "The hub has refused $1: $(head -c 1000 "$WORK/answer")"
}

# in_project PATH [BODY]
in_project() { hub "/clusters/local/projects/$NAMESPACE$1" "${2:-}"; }

# metered_hub JOB COMMAND…: starts a hub, runs the command once to warm it up, and then measures three more runs.
metered_hub() (
  local flags pid token data
  find_java
  mapfile -t flags < <(grep -v '^ *\(#\|$\)\|sqlite.lib' "$REPO/images/hub/jvm.flags")
  token=$(openssl rand -hex 32)
  data=$(mktemp -d -p "$WORK")
  k delete secret upm-hub-login --ignore-not-found
  k create secret generic upm-hub-login --from-literal="sha256=$(printf %s "$token" | sha256sum | cut -d' ' -f1)" \
    --from-literal="expires=$(date --utc --date '15 minutes' +%FT%TZ)"
  UPM_HUB_PORT=18490 UPM_HUB_ADMIN_PORT=18491 UPM_HUB_DATA=$data UPM_NAMESPACE=$NAMESPACE "$JAVA_HOME/bin/java" -XX:MaxRAM=384m "${flags[@]}" \
    -cp "$REPO/platform/hub/target/upm-hub.jar:$REPO/platform/hub/target/lib/*" io.upm.hub.HubMain >"$WORK/hub.log" 2>&1 &
  pid=$!
  trap 'kill "$pid"; wait "$pid" || true; grep -E "WARN|ERROR|OutOfMemory" "$WORK/hub.log" | head -n 5 || true' EXIT
  await 120 curl --fail --noproxy '*' http://127.0.0.1:18491/readyz
  printf '{"token": "%s", "password": "%s"}' "$token" "$(openssl rand -hex 16)" >"$WORK/login"
  hub /session/link "@$WORK/login"
  await 60 hub_lists_project
  "${@:2}"
  metered "$1" "hub=$pid" thrice "${@:2}"
)

hub_lists_project() (in_project "/unitsets/db")

thrice() { "$@"; "$@"; "$@"; }
