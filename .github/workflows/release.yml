# Drafts a release for a tag such as v0.4.0. Checked with actionlint, and never run.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  release:
    needs: ci
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions: {contents: write, packages: write, id-token: write}
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - uses: actions/download-artifact@v4
        with: {name: dist, path: dist}
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/install skopeo && .ci/install-deploy-tools
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
      - run: deploy/release/draft "$GITHUB_REF_NAME" "ghcr.io/${GITHUB_REPOSITORY,,}"
