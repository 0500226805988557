name: Test and release

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  # Finds the advisories that were published since the last commit.
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version: "1.27", check-latest: true, cache: false}
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      - name: Lint the scripts and the workflows
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/lint" --channel conda-forge actionlint=1.7.12
          PATH=$RUNNER_TEMP/lint/bin:$PATH hack/upm/check-lint
      - name: Lint and test the Java modules
        run: ./mvnw --batch-mode --no-transfer-progress verify
      - name: Lint and test the console
        run: |
          hack/console npm run check
          hack/console npm test
      - name: Lint and test the Go programs
        run: |
          for folder in agent/launcher agent/mover images/agent/install images/libc; do
            go -C "$folder" vet ./...
            go -C "$folder" test -short ./...
          done

  dockerfile:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - run: for target in agent runtime hub cli; do docker build --target "$target" .; done

  # The release is built once. The later jobs test, scan and publish these files.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version: "1.27", check-latest: true, cache: false}
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      - name: Check that the tag is the project's version
        if: github.ref_type == 'tag'
        run: |
          grep -Fx "version: ${GITHUB_REF_NAME#v}" charts/upm/Chart.yaml
      - name: Build an object store for the self-test
        run: |
          UPM_CACHE=$RUNNER_TEMP/cache hack/cluster/cluster build s3
          cp "$RUNNER_TEMP"/cache/bin/versitygw-*/versitygw "$RUNNER_TEMP/"
      - name: Build the release
        run: |
          # The release is built as root, and looks for Maven in its home.
          sudo -H --preserve-env=JAVA_HOME ./mvnw --version
          ./upm release --out "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with: {name: release, path: "${{ runner.temp }}/release", include-hidden-files: true, compression-level: 0, retention-days: 3}
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with: {name: object-store, path: "${{ runner.temp }}/versitygw", retention-days: 3}

  scan:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with: {name: release, path: "${{ runner.temp }}/release"}
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      - name: Scan the libraries for known vulnerabilities
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/scan" --channel conda-forge osv-scanner=2.2.2
          PATH=$RUNNER_TEMP/scan/bin:$PATH hack/upm/scan-release "$RUNNER_TEMP/release"

  selftest:
    needs: build
    runs-on: ${{ matrix.architecture == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        engine: [mysql, postgresql, redis, kafka, zookeeper, elasticsearch]
        architecture: [amd64]
        include:
          - {engine: postgresql, architecture: arm64}
    steps:
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with: {name: release, path: "${{ runner.temp }}/release"}
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with: {name: object-store, path: "${{ runner.temp }}/upm/bin"}
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with: {cluster_name: kind}
      - name: Install the release
        working-directory: ${{ runner.temp }}
        run: |
          sudo sysctl -w vm.max_map_count=1048576
          tar -C upm --strip-components=1 -xzf release/upm-*-linux-${{ matrix.architecture }}.tar.gz
          chmod +x upm/bin/versitygw
          echo "$PWD/upm/bin" >>"$GITHUB_PATH"
          for archive in release/images/*.tar; do kind load image-archive "$archive"; done
          helm install upm release/charts/upm-*.tgz --namespace upm-system --create-namespace --set replicas=1 --set hub.enabled=true --wait
      - name: Start an object store on the runner
        if: matrix.architecture == 'amd64'
        working-directory: ${{ runner.temp }}
        run: |
          umask 077
          mkdir -p keys buckets/backups
          printf upm >keys/accessKey
          openssl rand -hex 16 | tr -d '\n' >keys/secretKey
          address=$(docker inspect kind-control-plane --format '{{.NetworkSettings.Networks.kind.Gateway}}'):9000
          ROOT_ACCESS_KEY=upm ROOT_SECRET_KEY=$(<keys/secretKey) versitygw --quiet --port "$address" posix "$PWD/buckets" &>s3.log &
          curl --silent --output /dev/null --retry 10 --retry-connrefused "http://$address"
          kubectl create secret generic s3-keys --from-file=keys
          kubectl apply -f - <<YAML
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: BackupStore
          metadata: {name: s3}
          spec: {bucket: backups, endpoint: "http://$address", encryption: none, secretRef: {name: s3-keys}}
          YAML
      - name: Test the engine's official image
        run: upm selftest ${{ matrix.engine }} ${{ matrix.architecture == 'amd64' && '--store s3' || '' }}
      - name: Show the runtime's log
        if: failure()
        run: kubectl --namespace upm-system logs deployment/upm-runtime --tail=500

  publish:
    if: github.ref_type == 'tag'
    needs: [test, dockerfile, scan, selftest]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      attestations: write
      contents: write
      # Signs with this workflow's identity, so there is no key to keep.
      id-token: write
      packages: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with: {name: release, path: "${{ runner.temp }}/release"}
      - uses: sigstore/cosign-installer@6f9f17788090df1f26f669e9d70d6ae9567deba6 # v4.1.2
      - name: Publish and sign the images and the chart
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          hack/upm/publish-release "$RUNNER_TEMP/release" "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}"
          grep -E '  (upm-[^/]*|plugins/.*)$' "$RUNNER_TEMP/release/SHA256SUMS" | cat images.sha256 - >subjects.sha256
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with: {subject-checksums: subjects.sha256}
      - name: Publish the tool, the plugins, the SBOM and the notices
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." SHA256SUMS.sigstore.json \
            "$RUNNER_TEMP"/release/{upm-*.zip,upm-*.tar.gz,plugins/*,sbom/*,THIRD-PARTY-NOTICES.txt,SHA256SUMS}
