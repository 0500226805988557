# shellcheck shell=bash
# Reads images/stand-ins, the table of the engine images that the nodes can get.

STAND_INS=$(dirname "${BASH_SOURCE[0]}")/../../../images/stand-ins

stand_ins() { grep -v '^#' "$STAND_INS"; }

# stand_in_name IMAGE: prints its name for images/build, or nothing if it is no stand-in.
stand_in_name() { stand_ins | awk -v image="$1" '"upm.local/" $2 == image { print $1 }'; }

# why_unavailable IMAGE: prints a message that says what the user can do instead.
why_unavailable() {
  local versions
  versions=$(stand_ins | awk -v repository="${1%:*}" '
    { split($2, image, ":") }
    "upm.local/" image[1] == repository { printf "%s%s", (found++ ? ", " : ""), image[2] }')
  if [[ -n $versions ]]; then
    echo "The local node can't provide image $1. It can provide these versions: $versions."
  elif [[ $1 == */proxysql:* ]]; then
    echo "The local node can't provide image $1, because ProxySQL isn't packaged. To use your own program, run: PROXYSQL=FILE ./upm up --sample none"
  else
    echo "The local node can't pull image $1, because it has no route to a registry. To load an archive of it, run: hack/cluster/cluster load-image FILE"
  fi
}

# Prints the chart values that send every release series to its stand-in.
stand_in_series_values() {
  stand_ins | awk '
    { sub(/:.*/, ":{version}", $2)
      for (e = split($3, engines, ","); e; e--)
        for (s = split($4, series, ","); s; s--)
          if (!seen[engines[e], series[s]]++) lines[engines[e]] = lines[engines[e]] sprintf("    \"%s\": \"upm.local/%s\"\n", series[s], $2) }
    END { print "imageOverrides:"; for (engine in lines) printf "  %s:\n%s", engine, lines[engine] }'
}

# Prints the chart values that make the stand-ins' versions the defaults of new sets.
stand_in_default_values() {
  echo "defaultVersions:"
  stand_ins | awk '$5 != "no" {
    sub(/.*:/, "", $2)
    for (e = split($3, engines, ","); e; e--) printf "  %s%s: \"%s\"\n", engines[e], ($5 == "yes" ? "" : "/" $5), $2 }'
}
