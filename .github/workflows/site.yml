name: Manual

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  UPM_REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - run: hack/site/mkdocs build

  # The site describes the last release. GitHub Pages must serve the branch gh-pages.
  publish:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    concurrency: site
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with: {persist-credentials: false}
      - run: hack/site/mkdocs build
      - name: Push the site
        working-directory: target/site
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh auth setup-git
          touch .nojekyll
          git init --quiet --initial-branch gh-pages
          git add --all
          git -c user.name=github-actions -c user.email=github-actions@users.noreply.github.com commit --quiet --message "Publish $GITHUB_REF_NAME"
          git push --force "$UPM_REPOSITORY_URL" gh-pages
