# shellcheck shell=bash
# Examples that "./upm up --sample NAME" creates in place of the demo.

SAMPLE=

# "none": no database, as for who brings a plugin of their own.
choose_sample() {
  if [[ $1 == none ]]; then SAMPLE=none; return; fi
  SAMPLE=$REPO/examples/$1.yaml
  [[ $1 != */* && -e $SAMPLE ]] || die "up: there is no sample \"$1\"; there are: $(samples) none"
  if [[ $1 == proxysql && $FOREIGN == 0 && -z ${PROXYSQL_IMAGE:-} && ! ( -f ${PROXYSQL:-} && -x ${PROXYSQL:-} ) ]]; then
    die "up: there is no ProxySQL image. Set PROXYSQL to the path of a proxysql program, or PROXYSQL_IMAGE to an image that the nodes can pull."
  fi
}

# Those that need nothing beside the cluster.
samples() {
  grep -l '^kind: UnitSet' "$REPO"/examples/*.yaml | sed 's|.*/||; s|\.yaml$||' | grep -vx demo | paste -sd ' '
}

# sample_says KEY: the first value of that key in its UnitSet.
sample_says() { sed -n "/^kind: UnitSet/,\$s/^  *$1: *\"\{0,1\}\([^\"]*\)\"\{0,1\}\$/\1/p" "$SAMPLE" | head -n 1; }

# The image that an engine runs on in samples and in tests on nodes, by the plugin's folder.
declare -A NODE_IMAGE=([mysql]=mysql-8.4 [mysql-router]=mysql-router [redis]=redis-8 [zookeeper]=zookeeper-3.9 [kafka]=kafka-4
  [postgresql]=postgresql-17 [elasticsearch]=elasticsearch-9 [pgbouncer]=pgbouncer [proxysql]=proxysql)

# can_build_image NAME: ProxySQL's image needs a program from the user.
can_build_image() { [[ $1 != proxysql || -n ${PROXYSQL:-} ]]; }

# Prints the images that the sample or the demo needs, on one line. ProxySQL's is built whenever PROXYSQL is set.
sample_images() {
  local type
  if [[ $SAMPLE == none ]]; then return; fi
  # That of "--clusters 2".
  if [[ $SAMPLE == move ]]; then echo "${NODE_IMAGE[postgresql]}"; return; fi
  while read -r type; do
    if [[ $type != proxysql ]]; then echo "${NODE_IMAGE[$type]:-${NODE_IMAGE[${type%%-*}]}}"; fi
  done < <(
    sed -nE 's/^  (proxy: \{)?type: *"?([a-z-]*).*/\2/p' "${SAMPLE:-$REPO/examples/demo.yaml}"
  ) | sort -u | xargs
}

do_sample() {
  local name
  name=$(sample_says name)
  has_set "$name" || marked <"$SAMPLE" | kube --namespace "$DEMO_NAMESPACE" apply --server-side --field-manager=upm-up -f -
  cli status "$name" --namespace "$DEMO_NAMESPACE" --wait "$DEMO_DEADLINE"
}

# So that "down" finds it in a cluster that isn't ours. In YAML, kubectl would put nothing between two objects.
marked() { kube label --local --filename - app.kubernetes.io/managed-by=upm-up --output json; }
