# shellcheck shell=bash

# image WORK CONTAINERFILE REF [--arch ARCHITECTURE] [--build-arg NAME=VALUE]: builds the image from WORK/context and leaves an archive in
# the format of "docker save" at WORK/out.
#
# Our Containerfiles start from scratch and run nothing, so each layer is a tar file and the rest is metadata. Writing these directly takes
# 2 s for an image where buildah, which unpacks and copies the whole tree for each instruction, takes 20 s.
image() {
  local work=$1 containerfile=$2 ref=$3 architecture=amd64 build_args=() instruction operands arg word
  local layout=$1/layout layers=() environment=() ports=() config=()
  shift 3
  while (($#)); do
    case $1 in
      --arch) architecture=$2 ;;
      --build-arg) build_args+=("$2") ;;
      *) die "image: unknown option $1" ;;
    esac
    shift 2
  done
  mkdir "$layout"
  while read -r instruction operands; do
    for arg in "${build_args[@]}"; do operands=${operands//"\$${arg%%=*}"/${arg#*=}}; done
    case "$instruction $operands" in
      "FROM scratch" | ARG\ * | \#* | " ") ;;
      ADD\ *.tar\ /) add_layer "$work/context/${operands% /}" ;;
      COPY\ */\ /*) copy_layer "$work/context/${operands% *}" "${operands#* }" ;;
      ENV\ *) for word in $operands; do environment+=("\"$word\""); done ;;
      EXPOSE\ *) for word in $operands; do ports+=("\"$word/tcp\":{}"); done ;;
      USER\ *) config+=("\"User\":\"$operands\"") ;;
      WORKDIR\ *) config+=("\"WorkingDir\":\"$operands\"") ;;
      STOPSIGNAL\ *) config+=("\"StopSignal\":\"$operands\"") ;;
      ENTRYPOINT\ \[*) config+=("\"Entrypoint\":$operands") ;;
      CMD\ \[*) config+=("\"Cmd\":$operands") ;;
      *) die "${containerfile#"$IMAGES/"} has an instruction that images/lib/image.sh doesn't support: $instruction $operands" ;;
    esac
  done <"$containerfile"
  ((${#environment[@]})) || environment=('"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"')
  config+=("\"Env\":[$(join_with_commas %s "${environment[@]}")]")
  if ((${#ports[@]})); then config+=("\"ExposedPorts\":{$(join_with_commas %s "${ports[@]}")}"); fi
  write_archive "$work/out" "$ref" "$architecture"
}

# add_layer TAR: appends a layer to the "layout" and the "layers" of the calling image function.
add_layer() {
  layers+=("$(sha256_of "$1")")
  ln "$1" "$layout/${layers[-1]}.tar"
}

# copy_layer FOLDER DESTINATION: appends a layer that has the folder's contents at the destination, owned by root.
copy_layer() {
  local stage=$layout.stage
  mkdir -p "$stage$2"
  cp -al "$1/." "$stage$2"
  tar --owner=0 --group=0 --numeric-owner --sort=name -C "$stage" -cf "$stage.tar" .
  add_layer "$stage.tar"
  rm -r "$stage" "$stage.tar"
}

# write_archive FILE REF ARCHITECTURE: from the "layout", "layers" and "config" of the calling image function.
write_archive() {
  local created id
  created=$(date -u +%FT%TZ)
  printf '{"created":"%s","architecture":"%s","os":"linux","config":{%s},"rootfs":{"type":"layers","diff_ids":[%s]},"history":[%s]}' \
    "$created" "$3" "$(join_with_commas %s "${config[@]}")" "$(join_with_commas '"sha256:%s"' "${layers[@]}")" \
    "$(join_with_commas "{\"created\":\"$created\"}%.0s" "${layers[@]}")" >"$layout/config"
  id=$(sha256_of "$layout/config")
  mv "$layout/config" "$layout/$id.json"
  printf '[{"Config":"%s.json","RepoTags":["%s"],"Layers":[%s]}]' "$id" "$2" "$(join_with_commas '"%s.tar"' "${layers[@]}")" >"$layout/manifest.json"
  tar --owner=0 --group=0 -C "$layout" -cf "$1" manifest.json "$id.json" "${layers[@]/%/.tar}"
}

# join_with_commas FORMAT VALUE…
join_with_commas() {
  local joined
  # shellcheck disable=SC2059 # the format is the argument
  printf -v joined "$1," "${@:2}"
  echo "${joined%,}"
}

# archive_ref ARCHIVE: the reference of the image in it.
archive_ref() { tar -xOf "$1" manifest.json | grep -o 'upm\.local/[^"]*'; }

# unpack_image ARCHIVE DIR: the root file system of the image in it.
unpack_image() {
  local archive=$1 dir=$2 layer
  mkdir -p "$dir"
  for layer in $(tar -xOf "$archive" manifest.json | grep -oP '"Layers":\[\K[^]]*' | tr -d '"' | tr ',' ' '); do
    tar -xOf "$archive" "$layer" | tar --numeric-owner -xpf - -C "$dir"
  done
}
