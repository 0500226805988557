# shellcheck shell=bash

# The socket as the host sees it; the node sees it under /run/containerd.
containerd_socket() { echo "$(node_dir "$1")/run/containerd/containerd.sock"; }

node_ctr() {
  local node=$1
  shift
  ctr --address "$(containerd_socket "$node")" --namespace k8s.io "$@"
}

# Lines "NAME DIGEST".
node_images() { node_ctr "$1" images ls | awk 'NR > 1 { print $1, $3 }'; }

# load_image ARCHIVE NODE…: imports into all at once, except where the same archive was imported and its names still mean the same.
load_image() {
  local archive=$1 sum node jobs=() job failed=0
  shift
  [[ -r $archive ]] || die "no such file: $archive"
  # A CRC and the size are enough to recognize an archive. containerd verifies the digests.
  sum=$(cksum <"$archive" | tr ' ' -)
  for node in "$@"; do
    import_image "$archive" "$sum" "$node" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job" || failed=1; done
  return "$failed"
}

# import_image ARCHIVE CHECKSUM NODE
import_image() {
  local archive=$1 node=$3 imported options=()
  imported=$(node_dir "$node")/images/$2
  if has_images "$node" "$imported"; then
    note "$node: ${archive##*/} is there"
    return
  fi
  mkdir -p "${imported%/*}"
  # containerd 2 prints the images' digests only with this option, which 1.6 lacks.
  if [[ $(ctr images import --help) == *--local* ]]; then options=(--local); fi
  node_ctr "$node" images import "${options[@]}" "$archive" | sed -n 's/^unpacking \([^ ]*\) (\(sha256:[0-9a-f]*\)).*/\1 \2/p' >"$imported.tmp"
  [[ -s $imported.tmp ]] || die "no named image in $archive"
  mv "$imported.tmp" "$imported"
  note "$node: loaded $(cut -d' ' -f1 "$imported" | xargs)"
}

tag_image() {
  local node
  [[ $1 != "$2" ]] || return 0
  for node in $(nodes); do node_ctr "$node" images tag --force "$1" "$2" >/dev/null; done
}

# remove_image NAME: from all nodes, with its other names, since any of them keeps its layers.
remove_image() {
  local node digest names found=0
  for node in $(nodes); do
    digest=$(node_images "$node" | awk -v name="$1" '$1 == name { print $2 }')
    [[ -n $digest ]] || continue
    found=1
    mapfile -t names < <(node_images "$node" | awk -v digest="$digest" '$2 == digest { print $1 }')
    node_ctr "$node" images rm --sync "${names[@]}" >/dev/null
    forget_image "$node" "$digest"
    note "$node: removed ${names[*]}"
  done
  ((found)) || die "no node has the image $1 (there are: $(image_names | xargs))"
}

# forget_image NODE DIGEST: or a node that joins would ask for it. An archive that had others, too, is imported again.
forget_image() {
  local file
  for file in "$(node_dir "$1")"/images/*; do
    if grep -qs " $2\$" "$file"; then
      sed -i "/ $2\$/d" "$file"
      if [[ -s $file ]]; then mv "$file" "$file.rest"; else rm "$file"; fi
    fi
  done
}

image_names() {
  local node
  for node in $(nodes); do node_images "$node"; done | awk '$1 !~ /^sha256:/ { print $1 }' | sort -u
}

# has_images NODE FILE: whether the node has every "NAME DIGEST" of the file.
has_images() {
  [[ -s $2 ]] && [[ -z $(comm -23 <(sort -u "$2") <(node_images "$1" | sort -u)) ]]
}

# A node that joins later gets what was loaded into the others.
copy_images() {
  local from=$1 to=$2 names=()
  mapfile -t names < <(cat "$(node_dir "$from")"/images/* 2>/dev/null | cut -d' ' -f1 | sort -u)
  ((${#names[@]})) || return 0
  node_ctr "$from" images export - "${names[@]}" | node_ctr "$to" images import - >/dev/null
  mkdir -p "$(node_dir "$to")/images"
  cp "$(node_dir "$from")"/images/* "$(node_dir "$to")/images/"
}

# Always restarted, so that it has the caller's checkout, tools and proxy.
start_image_provider() {
  require_up
  stop_image_provider
  daemon --keep-environment provide-images "$HERE/provide-images"
}

# Also stops its watch and its builds, which are in its process group.
stop_image_provider() {
  local pid
  if pid=$(daemon_pid provide-images); then kill -- "-$pid" 2>/dev/null || true; fi
  stop_daemon provide-images
}
