# shellcheck shell=bash
# What "./upm test --gate" runs after the default tier: a fixed core, and then the tests of the changed features for as long as they fit.

# The default tier has the rest of the hour.
GATE_SECONDS=$((35 * 60))
# Changes in shared code are tested with this engine.
REFERENCE_ENGINE=postgresql
GATE_CORE=(agent/EngineLifecycleIT hub/HubAuthorizationIT nodes/CliIT nodes/PostgresBackupIT alone/PostgresFaultsIT)
# The gate runs only the walk of a scenario suite, and only one partition of the faults.
GATE_OPTIONS=(-Dupm.scenarios=13b -Dupm.failover.partitionOnly=true)

# Data safety comes first.
FEATURE_PRIORITY=(failover backup console scripts provisioning rollout plugins cli hub)
# A source file or a target has the first of these features whose pattern matches it. The rest is "rollout", the life of Pods and their settings.
FEATURE_MATCHING=(console scripts hub backup failover provisioning plugins cli)
declare -A FEATURE_SOURCES=([console]='^platform/hub/console/|/openapi\.yaml$' [scripts]='^(upm$|hack/|images/)'
  [hub]='^platform/(hub|link)/|/(hub|hubclient|ticket|cli/cluster)/|/(hub|link)[^/]*\.yaml$'
  [backup]='/(backup|recovery|archive|standby|ownership|folder|binlog|clone|importing|store|mover|call|action)/'
  [failover]='/(topology|replication|quorum|lease|cluster|sentinel|group|supervise|proxy|sync)/'
  [provisioning]='/(provision|account|connection|pki|project)/' [plugins]='^(lib/host|sdk/testkit|sdk/archetype)/|/(runtime|agent|cli|operations)/(plugin|author)/'
  [cli]='^(platform/cli|lib/operations)/')
declare -A FEATURE_TESTS=([console]='/Console' [scripts]='^scripts$' [hub]='^hub/|/Hub|TwoClusters'
  [backup]='Backup|RemoteStandby|Restore|Recovery|PointInTime|Snapshot|Archive|Binlog|Clone|Import|Mover|Calls|Action'
  [failover]='OnlyReplica|Fault|Failover|Replicat|Topology|Election|Crashed|Promotion|Lost|Sentinel|Cluster|Ensemble|Withdrawn|Standby|Source|CutLog|DataLoss'
  [provisioning]='Provision|Declared|Password|Accounts|Lockout|Secret|Tls|Projects' [plugins]='^authors/|Plugin|Swap|Reload|Canary|Registry'
  [cli]='^cli/|Cli|Advice|FirstWrite|SelfTest')

is_shortened_by_gate() { ((GATE)) && [[ $1 == nodes/*ScenariosIT || $1 == alone/PostgresFaultsIT ]]; }

# feature_of FEATURE_SOURCES|FEATURE_TESTS NAME
feature_of() {
  local -n patterns=$1
  local feature
  for feature in "${FEATURE_MATCHING[@]}"; do
    if [[ $2 =~ ${patterns[$feature]} ]]; then echo "$feature"; return; fi
  done
  echo rollout
}

# Reads changed files, and prints "ENGINE:FEATURE" for those of the product. The engine of shared code is "any".
changed_features() {
  local file engine
  while read -r file; do
    if [[ $file == *.md || $file == */src/test/* || $file =~ ^(bench|docs|sdk/scenarios)/ ]]; then continue; fi
    engine=$(engine_of_file "$file")
    echo "$engine:$(feature_of FEATURE_SOURCES "$file")"
    if [[ $engine == any ]]; then echo "$REFERENCE_ENGINE:$(feature_of FEATURE_SOURCES "$file")"; fi
  done | sort -u
}

# gate_candidates FILES TARGET…: prints those of the targets that test a changed feature or have changed themselves, the most important first.
gate_candidates() {
  local files=$1 features target feature rank
  features=" $(changed_features <<<"$files" | xargs) "
  for target in "${@:2}"; do
    if is_quick "$target" || [[ $target == ipv6/* ]] || is_shortened_by_gate "$target" || has_tag "${target#*/}" lengthy; then continue; fi
    feature=$(feature_of FEATURE_TESTS "$target")
    if [[ $features == *" $(engine_of "$target"):$feature "* || $files == *"/${target#*/}.java"* ]]; then
      for rank in "${!FEATURE_PRIORITY[@]}"; do
        if [[ ${FEATURE_PRIORITY[$rank]} == "$feature" ]]; then echo "$rank ${COST[$target]} $target"; fi
      done
    fi
  done | LC_ALL=C sort -k1,1n -k2,2n |
    # The features take turns, each with its shortest test, so that none uses up the time alone.
    awk '{ print ++turn[$1], $0 }' | sort --stable -k1,1n | cut -d' ' -f4
}

# walk_target FILES: prints the scenario suite of the first changed plugin, or else that of the reference engine.
walk_target() {
  local engine target
  for engine in $(grep -oP '^plugins/\K[^/]+(?=/src/main/)' <<<"$1" | uniq) "$REFERENCE_ENGINE"; do
    for target in "${TARGETS[@]}"; do
      if [[ $target == nodes/*ScenariosIT ]] && has_tag "${target#*/}" "$engine"; then echo "$target"; return; fi
    done
  done
}

# choose_gate FILES: fills CHOSEN, and DEFERRED with the other targets that a change of these files can break.
choose_gate() {
  local target affected spent=$SETUP_SECONDS images=" " cost image core=("${GATE_CORE[@]}" "$(walk_target "$1")")
  read_costs
  mapfile -t affected < <(grep . <<<"$1" | targets_reading)
  for target in "${core[@]}" $(gate_candidates "$1" "${affected[@]}"); do
    [[ -z ${CHOSEN[$target]:-} ]] || continue
    cost=${COST[$target]}
    for image in $(images_of "$target"); do
      if [[ $images != *" $image "* ]]; then cost=$((cost + IMAGE_SECONDS)); fi
    done
    if ((spent + cost <= GATE_SECONDS)) || [[ " ${core[*]} " == *" $target "* ]]; then
      CHOSEN[$target]=1 spent=$((spent + cost))
      images+="$(images_of "$target" | xargs) "
    fi
  done
  for target in "${affected[@]}"; do
    if ! is_quick "$target" && { [[ -z ${CHOSEN[$target]:-} ]] || is_shortened_by_gate "$target"; }; then DEFERRED+=("$target"); fi
  done
}

print_deferred() {
  ((${#DEFERRED[@]})) || return 0
  echo "deferred, or run only in part: ${DEFERRED[*]##*/}" | fold --spaces --width=160
  echo "The change can break those ${#DEFERRED[@]} too. To run them: ./upm test --changed=$BASE"
}
