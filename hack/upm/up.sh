# shellcheck shell=bash

run_up() {
  local nodes=1 cold
  while (($#)); do
    case $1 in
      --nodes) nodes=${2:?--nodes N}; shift 2 ;;
      --sample) choose_sample "${2:?--sample NAME}"; shift 2 ;;
      --no-hub) HUB=0; shift ;;
      --clusters) choose_clusters "${2:?--clusters N}"; shift 2 ;;
      *) die "up: unknown option $1; there are --nodes N, --clusters N, --sample NAME and --no-hub" ;;
    esac
  done
  if ((CLUSTERS == 2)); then
    require_own_clusters
    SAMPLE=${SAMPLE:-move}
  fi
  if ((!FOREIGN)); then read -ra ENGINE_IMAGES <<<"$(sample_images)${PROXYSQL:+ proxysql}"; fi
  find_tools
  NODES=$nodes
  cold=$(missing_builds)
  # Training an image's AOT cache takes eight times as long as it saves on a node that is only for trying UPM.
  if ((!FOREIGN)); then SKIP_TRAINING=1; fi
  declare_up do_java
  if ((!FOREIGN)); then declare_snapshots; fi
  if ((HUB)); then step hub_address "web console" install; else stop_hub_forwarding; fi
  if ((CLUSTERS == 2)); then declare_second_cluster; fi
  if [[ $SAMPLE == none ]]; then
    :
  elif [[ $SAMPLE == move ]]; then
    declare_move_sample
  elif [[ -n $SAMPLE ]]; then
    step sample "sample $(sample_says name)" "$INSTALLED"
  else
    step demo "$DEMO_TITLE" "$INSTALLED"
  fi
  run_steps "$(new_logs up)"
  [[ -z $STEP_FAILED ]] || die "up: not finished; run it again to continue"
  case $SAMPLE in
    none | move) ;;
    "") show_status demo ;;
    *) show_status sample ;;
  esac
  if ((CLUSTERS == 2)); then show_second_cluster; fi
  if [[ $SAMPLE == move ]]; then show_move_sample; fi
  if ((HUB)); then show_hub; fi
  echo
  echo "up in $(duration "$SECONDS"), ${cold:-warm: nothing had to be built}"
}

# declare_build [COMMAND]: COMMAND builds UPM, if not "do_java".
declare_build() {
  step packages "Debian packages"
  step programs "Kubernetes programs" packages
  step java "UPM" "" "" "${1:-do_java}"
  step go "the agent's Go programs"
  step jres "Debian and Java for the images" packages
  step engines "engine images" packages
  step agent "the agent's image" "java go jres" "" build_images agent
  step runtime "the runtime's image" "java jres" "" build_images runtime
  if ((HUB)); then step hub "the hub's image" "java jres" runtime build_images hub; fi
}

INSTALLED="install load_agent load_engines"

# declare_up COMMAND: COMMAND builds UPM. Steps that start databases need those in INSTALLED.
declare_up() {
  local cluster=programs images="engines load_runtime"
  declare_build "$1"
  if ((!FOREIGN)); then
    # An idle node takes a tenth of a processor, so it starts only shortly before the first image is ready.
    step node "Kubernetes node" programs jres
    cluster=node
  fi
  step load_engines "engine images into the cluster" "$cluster engines" "" load_images "${ENGINE_IMAGES[@]}"
  step load_agent "the agent's image into the cluster" "$cluster agent" "" load_images agent
  step load_runtime "the runtime's image into the cluster" "$cluster runtime" "" load_images runtime
  if ((HUB)); then
    step load_hub "the hub's image into the cluster" "$cluster hub" "" load_images hub
    images+=" load_hub"
  fi
  # Units that run already would ask for the new agent at once. A new node has none, so there the runtime can start earlier.
  if ((FOREIGN)) || [[ -e $KUBECONFIG_ADMIN ]]; then images+=" load_agent"; fi
  step install "UPM into the cluster" "$images"
}

# The first databases wait for it, so that their volumes have snapshots. Its programs compile while UPM is installed.
declare_snapshots() {
  step snapshots "volume snapshots" "node go" "" node snapshots --default
  INSTALLED+=" snapshots"
}

run_build() {
  (($# == 0)) || die "build: unknown option $1"
  find_tools
  declare_build
  run_steps "$(new_logs build)"
  [[ -z $STEP_FAILED ]] || die "build: not finished"
}

do_node() { node up --nodes "$NODES"; }

# What says afterwards why it took so long.
missing_builds() {
  local missing=()
  if ! cluster_programs_there; then missing+=("Kubernetes programs"); fi
  if ! java_is_built; then missing+=(UPM); fi
  if ! compgen -G "$UPM_CACHE/images/runtime-*.tar" >/dev/null; then missing+=(images); fi
  if ((${#missing[@]})); then
    local IFS=,
    echo "cold: built ${missing[*]//,/, }"
  fi
}

# Creates the folder of this run. The last ten are kept, and those of commands that are still running.
new_logs() {
  local logs old
  logs=$UPM_CACHE/logs/$(date +%Y%m%d-%H%M%S)-$$-$1
  mkdir -p "$logs"
  echo "$$" >"$logs/.pid"
  while read -r old; do
    [[ -s $old/.pid && -d /proc/$(<"$old/.pid") ]] || rm -rf "$old"
  done < <(find "$UPM_CACHE/logs" -mindepth 1 -maxdepth 1 -type d | sort -r | tail -n +11)
  echo "$logs"
}

# show_status STEP: repeats the status that the step ended with.
show_status() {
  echo
  sed -n '/^UnitSet /,$p' "$LOGS/$1.log"
}
