# shellcheck shell=bash
# Which Node.js builds the hub's console.

NEEDED_NODEJS="Node.js 20.19, 22.12 or newer"
# The release series that is downloaded from conda-forge if the PATH has no such version.
CONDA_NODEJS=22

# Whether the PATH has npm and a Node.js that Vite supports. "./upm" has a function named node, so the program is run by its path.
has_nodejs() {
  local program
  program=$(type -P node) && type -P npm >/dev/null && [[ $("$program" --version) =~ ^v([0-9]+)\.([0-9]+) ]] || return 1
  case ${BASH_REMATCH[1]} in
    20) ((BASH_REMATCH[2] >= 19)) ;;
    22) ((BASH_REMATCH[2] >= 12)) ;;
    *) ((BASH_REMATCH[1] > 22)) ;;
  esac
}
