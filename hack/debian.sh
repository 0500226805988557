# shellcheck shell=bash
# Where Debian's packages for images and for the node come from. The machine itself may run Debian or Ubuntu.

# Ubuntu has this file too, but its apt doesn't trust it by default.
# shellcheck disable=SC2034 # for the scripts that source this one
DEBIAN_KEYRING=/usr/share/keyrings/debian-archive-keyring.gpg

# Prints UPM_DEBIAN_MIRROR, or the mirror that this machine's apt uses, or mmdebstrap's default.
debian_mirror() {
  local mirror=${UPM_DEBIAN_MIRROR:-}
  if [[ -z $mirror ]]; then
    # Other vendors' repositories, such as Docker's, can end in /debian too.
    # shellcheck disable=SC2016 # apt's own placeholder
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Component: main' | grep -m1 -E 'debian/?$') || true
  fi
  if [[ -z $mirror ]]; then
    mirror=$(grep -m1 -soP "mirror\s*= '\Khttps?://[^']+/debian(?=')" "$(command -v mmdebstrap)") ||
      die "This machine's apt sources have no Debian mirror. Set UPM_DEBIAN_MIRROR to the URL of one."
  fi
  echo "$mirror"
}
