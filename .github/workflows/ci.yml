name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: [.ci/run, make test-long]
    runs-on: ubuntu-latest
    timeout-minutes: 100
    container:
      image: swift:6.3-bookworm
      # io_uring, and loop devices for the power cuts. Without them the log writes plainly and those tests are skipped.
      options: --privileged
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make python3
      - uses: actions/checkout@v4
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$PWD" && git config --global --add safe.directory "$PWD/.git"
      - run: ${{ matrix.command }}

  check:
    runs-on: ubuntu-latest
    timeout-minutes: 100
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make
      - uses: actions/checkout@v4
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$PWD" && git config --global --add safe.directory "$PWD/.git"
      - run: make check

  upgrade:
    runs-on: ubuntu-latest
    timeout-minutes: 100
    container: swift:6.3-bookworm
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$PWD" && git config --global --add safe.directory "$PWD/.git"
      - id: release
        run: sed -n 's/^LAST_RELEASE := /commit=/p' Makefile >>"$GITHUB_OUTPUT"
      - uses: actions/cache@v4
        with:
          path: .build-earlier
          key: programs-${{ steps.release.outputs.commit }}
      - run: make test-upgrade

  deploy:
    runs-on: ubuntu-latest
    timeout-minutes: 100
    container:
      image: swift:6.3-bookworm
      # The tests boot systemd, and make networks of their own.
      options: --privileged
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends bzip2 gh git make
      - uses: actions/checkout@v4
      - name: Trust the checkout, which belongs to another user
        run: git config --global --add safe.directory "$PWD" && git config --global --add safe.directory "$PWD/.git"
      - uses: mamba-org/setup-micromamba@v2
      - name: Fetch the last release, if there is one
        run: |
          last=$(gh release list --exclude-drafts --limit 1)
          [ -n "$last" ] || exit 0
          gh release download --dir .build-previous --pattern 'laureld_*.deb' --pattern 'laurel-[0-9]*.tgz'
          echo "PREVIOUS=$(realpath .build-previous/*.deb)" >>"$GITHUB_ENV"
          echo "PREVIOUS_CHART=$(realpath .build-previous/*.tgz)" >>"$GITHUB_ENV"
      - run: make test-deploy
      - uses: actions/upload-artifact@v4
        with: {name: dist, path: dist, retention-days: 7}
