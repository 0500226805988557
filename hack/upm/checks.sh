# shellcheck shell=bash
# Sourced by the check scripts: counts what passes and ends with "N passed, N failed".

passed=0
failed=0

# check WHAT COMMAND…
check() {
  local what=$1 output
  shift
  if output=$("$@" 2>&1); then
    passed=$((passed + 1))
    echo "passed: $what"
  else
    failed=$((failed + 1))
    echo "FAILED: $what"$'\n'"$output"
  fi
}

# required WHAT COMMAND…: a check without which the later ones mean nothing.
required() {
  echo "> $1"
  check "$@"
  ((failed == 0)) || end_checks
}

# says TEXT COMMAND…: whether the command says it; not_says: that it doesn't.
says() {
  local output
  output=$("${@:2}" 2>&1) || true
  [[ $output == *"$1"* ]] || { echo "$output"; return 1; }
}

not_says() { ! says "$@" >/dev/null; }

# links_resolve FOLDER: whether every relative link in the pages of a release leads to a file.
links_resolve() {
  local page link
  while IFS=: read -r page link; do
    [[ -e ${page%/*}/$link ]] || { echo "$page: $link"; return 1; }
  done < <(grep -roHP '\]\(\K[^)#:]+(?=[)#])' --include='*.md' "$1/docs" "$1/examples")
}

serves_console() { says '<script type="module"' curl --silent --noproxy '*' --retry 5 --retry-all-errors --header 'Accept: text/html' "$1/login"; }

# link_signs_in LINK: whether the hub accepts the token in a login link.
link_signs_in() {
  printf '{"token": "%s", "password": "%s"}' "${1#*#token=}" "$(openssl rand -hex 16)" |
    says '"name":"admin"' curl --silent --noproxy '*' --header 'X-Requested-With: curl' --json @- "${1%/login#*}/api/v1/session/link"
}

end_checks() {
  echo "$passed passed, $failed failed"
  ((failed == 0))
}
