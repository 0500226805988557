name: Self-test and release

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with: {go-version: "1.26", cache: false}
      - name: Build the images, the tool and an object store
        run: |
          out=$RUNNER_TEMP/upm
          version=$(sed -n 's/^version: //p' charts/upm/Chart.yaml)
          for name in agent runtime; do docker build --target "$name" --tag "upm.local/upm-$name:$version" .; done
          docker build --target cli --output "$out" .
          docker save --output "$out/images.tar" upm.local/upm-{agent,runtime}:"$version"
          hack/cluster/cluster build s3
          cp ~/.cache/upm/bin/versitygw-*/versitygw "$out/bin/"
          tar -C "$RUNNER_TEMP" -cf upm.tar upm
      - uses: actions/upload-artifact@v4
        with: {name: upm, path: upm.tar, retention-days: 1}

  selftest:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        engine: [mysql, postgresql, redis, kafka, zookeeper, elasticsearch]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/download-artifact@v4
        with: {name: upm, path: "${{ runner.temp }}"}
      - uses: helm/kind-action@v1
        with: {cluster_name: kind}
      - name: Install UPM
        run: |
          sudo sysctl -w vm.max_map_count=1048576
          tar -C "$RUNNER_TEMP" -xf "$RUNNER_TEMP/upm.tar"
          echo "$RUNNER_TEMP/upm/bin" >>"$GITHUB_PATH"
          kind load image-archive "$RUNNER_TEMP/upm/images.tar"
          helm install upm charts/upm --namespace upm-system --create-namespace --set replicas=1 --wait
      - name: Start an object store on the runner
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
          spec: {bucket: backups, endpoint: "http://$address", secretRef: {name: s3-keys}}
          YAML
      - name: Test the engine's official image
        run: upm selftest ${{ matrix.engine }} --store s3
      - name: Show the runtime's log
        if: failure()
        run: kubectl --namespace upm-system logs deployment/upm-runtime --tail=500

  publish:
    if: github.ref_type == 'tag'
    needs: selftest
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@v6
        with: {go-version: "1.26", cache: false}
      - uses: mamba-org/setup-micromamba@v2
      - name: Check that the tag is the project's version
        run: |
          grep -Fx "version: ${GITHUB_REF_NAME#v}" charts/upm/Chart.yaml
      # Unlike the Dockerfile, this trains the AOT caches and builds for both architectures.
      - name: Build the release
        run: ./upm release --out "$RUNNER_TEMP/release"
      - name: Publish the images, the chart and the tool
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          release=$RUNNER_TEMP/release version=${GITHUB_REF_NAME#v} registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for name in agent runtime hub; do
            skopeo copy --all "oci-archive:$release/images/upm-$name-$version.tar" "docker://$registry/upm-$name:$version"
          done
          sed -i "s|upm\.local/|$registry/|" charts/upm/values.yaml
          helm package charts/upm --destination "$RUNNER_TEMP"
          helm push "$RUNNER_TEMP/upm-$version.tgz" "oci://$registry/charts"
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." "$release"/upm-* "$release"/plugins/* "$release/SHA256SUMS"
