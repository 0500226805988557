# shellcheck shell=bash
# Puts every program, once per version, into $UPM_CACHE/bin: from a package where there is one, else built from its Go module.

# What control.sh has in its Corefile.
COREDNS_PLUGINS=(bind errors kubernetes ready template)
KUBERNETES_PROGRAMS=(kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl)

build_all() { alone build build_missing; }

build_missing() {
  if [[ ! -d $KUBERNETES_DIR ]]; then fetch_all_from_conda; fi
  build_one "$KUBERNETES_DIR" "${KUBERNETES_PROGRAMS[*]}" build_kubernetes
  build_one "$ETCD_DIR" etcd build_etcd
  build_one "$COREDNS_DIR" coredns build_coredns
  build_one "$HELM_DIR" helm build_helm
  build_one "$OWN_DIR" "pause.tar open-volumes" build_own
}

# What only benchmarks need; nobody who brings up a cluster waits for it.
build_kwok_if_missing() { build_one "$KWOK_DIR" kwok build_kwok; }

# What only tests need.
build_registry_if_missing() { build_one "$REGISTRY_DIR" registry build_registry; }
build_probe_if_missing() { build_one "$PROBE_DIR" "probe.tar probe" build_probe; }
build_s3_if_missing() { build_one "$S3_DIR" versitygw build_s3; }
build_dex_if_missing() { build_one "$DEX_DIR" dex build_dex; }

# alone NAME COMMAND…
alone() {
  mkdir -p "$UPM_CACHE/bin"
  # One lock for all: a second caller waits, then finds everything there.
  exec {lock}>"$UPM_CACHE/$1.lock"
  flock "$lock"
  BUILD_TMP=$UPM_CACHE/$1
  "${@:2}"
  rm -rf "$BUILD_TMP"
  flock -u "$lock"
  exec {lock}>&-
}

# build_one DIR "PROGRAM…" FUNCTION: FUNCTION fills a temporary folder, which becomes DIR in one rename.
build_one() {
  local dir=$1 programs=$2 function=$3 start=$SECONDS program
  for program in $programs; do
    if [[ ! -s $dir/$program ]]; then
      note "building ${dir##*/}"
      rm -rf "$BUILD_TMP/work" "$BUILD_TMP/out" "$dir"
      mkdir -p "$BUILD_TMP/work" "$BUILD_TMP/out"
      (cd "$BUILD_TMP/work" && go_command mod init upm.local/build 2>/dev/null && "$function" "$BUILD_TMP/out")
      mv "$BUILD_TMP/out" "$dir"
      note "built ${dir##*/} in $((SECONDS - start)) s"
      return
    fi
  done
}

# Own caches: what the build downloads and compiles (about 4 GB) goes when it ends. The compiler collects garbage less
# often than by default: it is the processors that the build lacks.
go_command() {
  CGO_ENABLED=0 GOFLAGS='-buildvcs=false -modcacherw' GOTOOLCHAIN=local GOWORK=off \
    GOGC=400 GOMODCACHE=$BUILD_TMP/mod GOCACHE=$BUILD_TMP/cache go "$@"
}

# go_tools OUT LDFLAGS PACKAGE@VERSION…
go_tools() {
  local out=$1 ldflags="-s -w $2"
  shift 2
  go_command get -tool "$@" 2>go-get.log || { cat go-get.log >&2; return 1; }
  go_command build -trimpath -ldflags="$ldflags" -o "$out/" "${@%@*}"
}

# with_plugins FILE VERSION PACKAGE CALL PLUGIN…: a program that calls the package and has only those plugins. As its makers build it, it has all
# of them, each cloud's whole client among them, which takes three times as long.
with_plugins() {
  local file=$1 version=$2 package=$3 call=$4
  shift 4
  {
    printf 'package main\n\nimport "%s"\n' "$package"
    printf 'import _ "%s"\n' "$@"
    printf 'func main() { %s }\n' "$call"
  } >main.go
  go_command get "$package@$version" "${@/%/@$version}" 2>go-get.log || { cat go-get.log >&2; return 1; }
  go_command build -trimpath -ldflags="-s -w" -o "$file" .
}

# Reading conda-forge's index takes longer than the downloads, so a cold build fetches all packages at once. If that fails, from_conda tries
# each on its own.
fetch_all_from_conda() {
  command -v micromamba >/dev/null || return 0
  note "downloading Kubernetes, CoreDNS and Helm"
  rm -rf "$BUILD_TMP/all-packaged"
  MAMBA_ROOT_PREFIX=$BUILD_TMP/mamba micromamba create -y -q --no-deps -p "$BUILD_TMP/all-packaged" -c conda-forge --override-channels \
    "kubernetes-"{server,node,client}"=${KUBERNETES_VERSION#v}" "coredns=${COREDNS_VERSION#v}" "kubernetes-helm=${HELM_VERSION#v}" &>/dev/null ||
    rm -rf "$BUILD_TMP/all-packaged"
}

# from_conda OUT PACKAGE=VERSION… -- PROGRAM…: fails where micromamba or a package is missing.
from_conda() {
  local out=$1 packages=() prefix=$BUILD_TMP/packaged
  shift
  while [[ $1 != -- ]]; do packages+=("$1"); shift; done
  shift
  if [[ -x $BUILD_TMP/all-packaged/bin/$1 ]]; then
    mv "${@/#/$BUILD_TMP/all-packaged/bin/}" "$out/"
    return
  fi
  command -v micromamba >/dev/null || return 1
  rm -rf "$prefix"
  MAMBA_ROOT_PREFIX=$BUILD_TMP/mamba micromamba create -y -q --no-deps -p "$prefix" -c conda-forge --override-channels "${packages[@]}" >packaged.log 2>&1 || return 1
  mv "${@/#/$prefix/bin/}" "$out/"
}

# from_debian OUT SUITE PACKAGE=VERSION PROGRAM [NAME]: unpacked and never installed, so it may be of another suite than this
# machine's, and no service comes with it.
from_debian() {
  local out=$1 suite=$2 package=$3 program=$4 apt=$BUILD_TMP/apt mirror options
  mirror=$(debian_mirror) || return 1
  mkdir -p "$apt"/{lists,cache}/partial
  echo "deb [signed-by=$DEBIAN_KEYRING] $mirror $suite main" >"$apt/sources.list"
  options=(-q -o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists"
    -o "Dir::Cache=$apt/cache" -o Acquire::Languages=none -o APT::Sandbox::User=root)
  {
    apt-get "${options[@]}" update && apt-get "${options[@]}" download "$package" && dpkg-deb -x ./*.deb unpacked
  } >packaged.log 2>&1 || { tail -n 5 packaged.log >&2; return 1; }
  mv "unpacked/usr/bin/$program" "$out/${5:-$program}"
}

build_kubernetes() {
  local version=${KUBERNETES_VERSION#v}
  from_conda "$1" "kubernetes-"{server,node,client}"=$version" -- "${KUBERNETES_PROGRAMS[@]}" || compile_kubernetes "$1"
}

compile_kubernetes() {
  local out=$1 version=$KUBERNETES_VERSION module package minor
  minor=$(minor_version)
  # Kubernetes requires its staging modules at v0.0.0 and replaces them by folders that its module doesn't contain. They are
  # released with its own minor and patch version, as v0.
  go_command mod download "k8s.io/kubernetes@$version"
  local modfile=$BUILD_TMP/mod/cache/download/k8s.io/kubernetes/@v/$version.mod
  while read -r module; do
    go_command mod edit -replace "$module=$module@v0.${version#v1.}"
  done < <(awk '$2 == "v0.0.0" { print $1 }' "$modfile")
  local flags=""
  for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
    flags+=" -X $package.gitVersion=$version -X $package.gitMajor=1 -X $package.gitMinor=$minor -X $package.gitTreeState=clean"
  done
  local program packages=()
  for program in "${KUBERNETES_PROGRAMS[@]}"; do packages+=("k8s.io/kubernetes/cmd/$program@$version"); done
  go_tools "$out" "$flags" "${packages[@]}"
}

build_etcd() { from_debian "$1" trixie "etcd-server=${ETCD_VERSION#v}*" etcd; }

build_coredns() { from_conda "$1" "coredns=${COREDNS_VERSION#v}" -- coredns || compile_coredns "$1"; }

compile_coredns() {
  local root=github.com/coredns/coredns
  with_plugins "$1/coredns" "$COREDNS_VERSION" "$root/coremain" "coremain.Run()" "${COREDNS_PLUGINS[@]/#/$root/plugin/}"
}

build_helm() {
  from_conda "$1" "kubernetes-helm=${HELM_VERSION#v}" -- helm ||
    go_tools "$1" "-X helm.sh/helm/v4/internal/version.version=$HELM_VERSION" "helm.sh/helm/v4/cmd/helm@$HELM_VERSION"
}

build_kwok() { go_tools "$1" "-X sigs.k8s.io/kwok/pkg/consts.Version=$KWOK_VERSION" "sigs.k8s.io/kwok/cmd/kwok@$KWOK_VERSION"; }

build_registry() { from_debian "$1" bookworm "docker-registry=${REGISTRY_VERSION#v}*" docker-registry registry; }

# With the shared build cache, which has the standard library already. Only tests use this server, so it is compiled without optimisation.
build_s3() (
  local package=github.com/versity/versitygw/cmd/versitygw
  use_go_cache
  export GOMODCACHE=$BUILD_TMP/mod
  go get -tool "$package@$S3_VERSION" 2>go-get.log || { cat go-get.log >&2; return 1; }
  go build -gcflags='github.com/...=-dwarf=false -c=1 -N -l' -ldflags="-s -w" -o "$1/" "$package"
)

# Dex has no go.mod in this version, so ours selects its dependencies. It needs its folder "web" next to it.
build_dex() (
  use_go_cache
  cd "$HERE/dex" || return
  go build -ldflags="-s -w" -o "$1/" github.com/dexidp/dex/cmd/dex
  cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' github.com/dexidp/dex)/web" "$1/"
)

build_own() {
  own_program pause
  own_program volumes
  scratch_image "$1/pause.tar" "$PAUSE_IMAGE" pause
  mv volumes "$1/open-volumes"
}

build_probe() {
  own_program testimage
  scratch_image "$1/probe.tar" "$PROBE_IMAGE" testimage
  mv testimage "$1/probe"
}

own_program() { (use_go_cache && go build -ldflags="-s -w" -o "$1" "$HERE/$1/main.go"); }

# scratch_image ARCHIVE NAME PROGRAM: an image of one static program, in the format of "docker save"; neither a base image
# nor an image builder is needed.
scratch_image() {
  local archive=$1 name=$2 program=$3 layout=$BUILD_TMP/work/image
  rm -rf "$layout"
  mkdir -p "$layout/root"
  cp "$program" "$layout/root/main"
  tar -C "$layout/root" --owner=0 --group=0 --mtime=@0 -cf "$layout/layer.tar" main
  cat >"$layout/config.json" <<JSON
{"architecture": "$(go env GOARCH)", "os": "linux", "config": {"Entrypoint": ["/main"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum "$layout/layer.tar" | cut -d' ' -f1)"]}}
JSON
  echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$name\"], \"Layers\": [\"layer.tar\"]}]" >"$layout/manifest.json"
  tar -C "$layout" -cf "$archive" manifest.json config.json layer.tar
}
