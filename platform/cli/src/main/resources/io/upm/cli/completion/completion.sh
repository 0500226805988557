# Completion of upm. The tool prints the candidates, and then ":0" if the shell should offer files.
if [[ -n ${ZSH_VERSION:-} ]]; then
  (( $+functions[compdef] )) || { autoload -U compinit && compinit; }
  _upm() {
    local -a lines
    lines=(${(f)"$(${~words[1]} __complete "${(@Q)words[2,CURRENT-1]}" "$PREFIX" </dev/null 2>/dev/null)"})
    compset -P 1 '-*='
    if [[ $lines[-1] == :0 ]]; then _files; else compadd -- ${lines[1,-2]}; fi
  }
  compdef _upm upm kubectl-upm
else
  _upm() {
    local line=${COMP_LINE:0:COMP_POINT} words candidate typed
    # COMP_WORDS is also split at "=" and ":".
    read -ra words <<<"$line"
    if [[ $line == *[[:space:]] ]]; then words+=(""); fi
    typed=${words[${#words[@]} - 1]#-*=}
    COMPREPLY=()
    while IFS= read -r candidate; do
      case $candidate in
        :0) ;;
        :*) compopt +o default 2>/dev/null ;;
        *) COMPREPLY+=("${candidate#"${typed%"$2"}"}") ;;
      esac
    done < <("${1/#\~/$HOME}" __complete "${words[@]:1}" </dev/null 2>/dev/null)
  }
  complete -o default -F _upm upm kubectl-upm
fi
