# shellcheck shell=bash
# The programs that the hub's tests need: a browser, an OIDC provider and an API fuzzer.

SCHEMATHESIS_VERSION=4.32.5
SCHEMATHESIS_DIR=$UPM_CACHE/bin/schemathesis-$SCHEMATHESIS_VERSION

do_browser() {
  lower_priority
  debian_packages chromium
  "$REPO/hack/console" install
}

do_dex() {
  lower_priority
  node build dex
}

# A virtual environment can't be moved, so it is created in its place, and marked when it is complete.
do_schemathesis() {
  lower_priority
  if [[ -e $SCHEMATHESIS_DIR/.complete ]]; then return; fi
  python3 -c 'import ensurepip' 2>/dev/null || debian_packages python3-venv
  python3 -m venv --clear "$SCHEMATHESIS_DIR"
  "$SCHEMATHESIS_DIR/bin/pip" install --quiet --disable-pip-version-check --only-binary :all: "schemathesis==$SCHEMATHESIS_VERSION"
  touch "$SCHEMATHESIS_DIR/.complete"
}

# Tells the tests where these programs are, and puts Node.js, Helm and kubectl on the PATH.
use_hub_test_tools() {
  PATH=$("$REPO/hack/console" path):$HELM_DIR:$KUBERNETES_DIR:$PATH
  export UPM_DEX_SERVER=$DEX_DIR/dex UPM_SCHEMATHESIS=$SCHEMATHESIS_DIR/bin/schemathesis
}
