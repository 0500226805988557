name: Second test tier

on:
  schedule:
    - cron: "43 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

# Only one run at a time adds to the branch with the results.
concurrency: nightly

defaults:
  run:
    shell: bash

jobs:
  shard:
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    env:
      UPM_CACHE: /var/cache/upm
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        # The upgrade test builds earlier releases from their commits.
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with: {distribution: temurin, java-version: "25"}
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with: {go-version: "1.27", check-latest: true, cache: false}
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
      - name: Prepare the runner
        run: |
          # The engines' images need the disk space.
          sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet
          # Docker's policy would drop the packets between the nodes.
          sudo iptables --policy FORWARD ACCEPT
          sudo ip6tables --policy FORWARD ACCEPT
          # The tests run as root, and look for Maven in its home.
          sudo -H --preserve-env=JAVA_HOME ./mvnw --version
      # Unlike the job's timeout, this one lets the run keep the results of the classes that have ended.
      - name: Run the shard
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: sudo -H --preserve-env=CI,JAVA_HOME,UPM_CACHE env PATH="$PATH" timeout --foreground --kill-after=5m 180m ./upm test --all --shard "$SHARD" --record
      - name: Collect the results
        if: ${{ !cancelled() }}
        run: sudo chown -R "$USER" "$UPM_CACHE/logs"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: ${{ !cancelled() }}
        with: {name: "history-${{ matrix.shard }}-${{ github.run_attempt }}", path: "${{ env.UPM_CACHE }}/history", retention-days: 14}
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: ${{ !cancelled() }}
        with:
          name: logs-${{ matrix.shard }}-${{ github.run_attempt }}
          path: |
            ${{ env.UPM_CACHE }}/logs/*/*.log
            ${{ env.UPM_CACHE }}/logs/*/reports*
            ${{ env.UPM_CACHE }}/logs/*/durations
          retention-days: 14

  # The only job that may write runs no tests. Results of other branches would hide those of the default branch.
  record:
    needs: shard
    if: ${{ !cancelled() && (github.event_name == 'schedule' || github.ref_name == github.event.repository.default_branch) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with: {pattern: history-*, path: "${{ runner.temp }}/histories"}
      - name: Push the results
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh auth setup-git
          hack/upm/publish-history "$RUNNER_TEMP"/histories/*/history
      - name: Show when each target last passed
        run: |
          ./upm test --status | sed 's/^/    /' >>"$GITHUB_STEP_SUMMARY"
