# shellcheck shell=bash
# Sourced by check-release. An author builds examples/memcached-plugin as its README says. An administrator then installs a runtime with
# only that plugin and PostgreSQL, on a new node.

MEMCACHED_IMAGE=registry.example.com/memcached:1.6.18
MEMCACHED_ZIP=$WORK/memcached/target/memcached-1.0.0-plugin.zip

released_upm() { elsewhere env KUBECONFIG="$NODE_CONFIG" upm "$@" </dev/null; }

# prints TEXT COMMAND…: whether the command succeeds, and says it.
prints() {
  local output
  if output=$("${@:2}" 2>&1) && [[ $output == *"$1"* ]]; then return; fi
  echo "$output"
  return 1
}

test_podman() (
  . "$REPO/images/lib/podman.sh"
  own_podman "$@"
)

# Debian's image is replaced by its stand-in, which gets this machine's mirror.
build_memcached_image() (
  IMAGES=$REPO/images
  . "$IMAGES/lib/rootfs.sh"
  echo "deb $(debian_mirror) bookworm main" >"$WORK/sources.list"
  apt_age_checks >"$WORK/apt.conf"
  "$REPO/images/podman-setup" up base >"$WORK/containers.env" &&
    test_podman build --pull=never --isolation chroot --network host --layers=false --build-arg BASE=upm.local/base:bookworm \
      --volume={"$WORK/sources.list:/etc/apt/sources.list","$WORK/apt.conf:/etc/apt/apt.conf.d/machine",/etc/ssl/certs:/etc/ssl/certs}:ro \
      --build-arg PACKAGES='memcached netcat-openbsd' --tag "$MEMCACHED_IMAGE" "$WORK/memcached" &&
    test_podman save --quiet --output "$WORK/memcached.tar" "$MEMCACHED_IMAGE"
)

build_against_engine() {
  local variables
  # Testcontainers would look for another container runtime.
  grep -q DOCKER_HOST "$WORK/containers.env" || return 1
  mapfile -t variables < <(cut -d' ' -f2 "$WORK/containers.env")
  elsewhere env "${variables[@]}" upm plugin build memcached --test-image "$MEMCACHED_IMAGE"
}

replace_sample_engine() {
  find "$WORK/memcached/src" \( -name 'KeyValue*' -o -name server.pl \) -delete &&
    cp -r "$RELEASE"/examples/memcached-plugin/{src,examples} "$WORK/memcached/"
}

misspelled_probe_fails() {
  replace_sample_engine && sed -i s/accepting_conns/accepting_connections/ "$WORK"/memcached/src/main/java/com/example/memcached/*.java &&
    ! build_against_engine &>"$WORK/build.log" && says MemcachedLifecycle.probe cat "$WORK/build.log"
}

build_memcached() { replace_sample_engine && prints "works with its running engine" build_against_engine; }

zip_lacks_sample() { prints MemcachedPlugin unzip -l "$MEMCACHED_ZIP" && not_says server.pl unzip -l "$MEMCACHED_ZIP"; }

# The runtime can fetch the plugin only if the trust settings reach it. The bundled plugin has no signature.
assemble_and_publish() {
  local registry push
  node down && node up --nodes 1 && registry=$(node registry start 2>&1 | tail -n 1) &&
    openssl genpkey -algorithm ed25519 -out "$WORK/plugins.key" && released_upm plugin sign "$MEMCACHED_ZIP" --key plugins.key || return 1
  cat >"$WORK/upm.yaml" <<YAML
publish: oci://$registry/upm
plugins:
  - id: postgresql
  - {id: memcached, version: 1.0.0, source: "file://$MEMCACHED_ZIP"}
trust:
  signaturePolicy: Required
  unencryptedRegistries: ["$registry"]
  trustedKeys:
    - name: author
      publicKey: |
$(openssl pkey -in "$WORK/plugins.key" -pubout | sed 's/^/        /')
YAML
  read -ra push < <(released_upm assemble -f upm.yaml | sed -n 's/.*To publish it, run: upm //p') && released_upm "${push[@]}"
}

install_assembly() {
  local chart=$RELEASE/charts/upm-$VERSION.tgz image
  for image in "$RELEASE"/images/upm-{agent,runtime}-"$VERSION".tar "$WORK/memcached.tar"; do node load-image "$image" || return 1; done
  node provide-images && "$HELM" --kubeconfig "$NODE_CONFIG" upgrade --install upm "$chart" --namespace upm-system --create-namespace --wait \
    --set replicas=1 --values <(stand_in_series_values; stand_in_default_values) --set-file "lock=$WORK/assembly/upm.lock" &&
    node kubectl wait --for=condition=Ready plugin/memcached --timeout=3m &&
    node kubectl wait --for=create engine/memcached-1.0.0 --timeout=1m
}

# field_of OBJECT TEMPLATE
field_of() { node kubectl get "$1" --output "jsonpath=$2" 2>&1; }

memcached_answers_at_its_service() {
  # shellcheck disable=SC2016 # for the other shell
  prints STORED timeout 30 bash -c 'exec 3<>"/dev/tcp/$0/11211" && printf "set a 0 0 1\r\nb\r\nquit\r\n" >&3 && cat <&3' \
    "$(field_of service/first-svc '{.spec.clusterIP}')"
}

memcached_hosts() { field_of "secret/$(field_of unitset/first '{.status.binding.name}')" '{.data.hosts}' | base64 -d; }

# answer_at_terminal ANSWER COMMAND
answer_at_terminal() { echo "$1" | elsewhere env KUBECONFIG="$NODE_CONFIG" timeout 300 script --quiet --return --command "$2" /dev/null; }

push_memcached() { released_upm plugin push "$1" "$(field_of plugin/memcached '{.spec.source}')" --plain-http; }

replaced_zip_is_refused() {
  cp "$MEMCACHED_ZIP" "$WORK/other.zip" && echo changed | zip -qz "$WORK/other.zip" && push_memcached other.zip &&
    says "no longer has the cluster's zip" released_upm plugin pull memcached --plain-http --yes && push_memcached "$MEMCACHED_ZIP"
}

check_authoring() {
  check "an author creates a project" new_project memcached
  check "its Dockerfile builds an image" build_memcached_image
  check "the sample engine passes the test against it" prints "works with its running engine" build_against_engine
  check "a misspelled probe fails that test" misspelled_probe_fails
  check "the Memcached example passes it" build_memcached
  check "… and its zip lacks the deleted sample" zip_lacks_sample
}

check_assembled_runtime() {
  check "the runtime has only these two engines" prints "<memcached postgresql>" field_of engines '<{.items[*].spec.type}>'
  check "… and has verified the signature" prints author field_of plugin/memcached '{.status.versions[0].signedBy}'
  check "it creates PostgreSQL" released_upm create postgresql orders
  check "… which answers" prints 42 released_upm connect orders --command 'SELECT 6 * 7'
  check "it creates Memcached" prints first-svc.default.svc released_upm create memcached first --units 2
  check "… which answers at its Service" memcached_answers_at_its_service
  check "… has no PVC" prints "<orders-0-data>" field_of pvc '<{.items[*].metadata.name}>'
  check "… and lists all units in its connection Secret" prints ":11211,first-1.first-headless-svc" memcached_hosts
  check "a pull needs consent" says "add --yes" released_upm plugin pull memcached --plain-http
  check "the shell offers the download at a terminal" says "Download it?" answer_at_terminal n "upm connect first --command version"
  check "a zip with another digest is refused" replaced_zip_is_refused
  check "after all that, the plugin is still missing" says "run: upm plugin pull memcached 1.0.0" released_upm connect first --command version
  check "with consent, it is pulled" answer_at_terminal y "upm plugin pull memcached 1.0.0 --plain-http"
  check "… and the shell works without accounts" prints "VERSION 1.6" released_upm connect first --command version
  check "… and so does the self-test" released_upm selftest memcached
}

# shellcheck disable=SC2154 # checks.sh counts the failures
check_assembly() {
  local before=$failed
  check_authoring
  ((failed > before)) || check "PostgreSQL and Memcached are assembled and published" assemble_and_publish
  ((failed > before)) || check "the chart installs that lock file" install_assembly
  ((failed > before)) || check_assembled_runtime
}
