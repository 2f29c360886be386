# Runs the gate and the rest of .ci/run side by side, builds the images, and runs .ci/soak each night.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      soak:
        description: Run the soak instead of the gate and the rest
        type: boolean

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON((github.event_name == 'schedule' || inputs.soak) && '["soak"]' || '["gate", "rest"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.part == 'soak' && 330 || 90 }}
    # The scripts install Debian's packages as root.
    container:
      image: debian:12
      # The tests need their killed servers reaped, keep shards in /dev/shm, mount small disks, and connect to ::1.
      options: --init --shm-size 8g --privileged --sysctl net.ipv6.conf.all.disable_ipv6=0
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends git ca-certificates
          git config --system --add safe.directory "$GITHUB_WORKSPACE"

      - uses: actions/checkout@v7
        with:
          # The linters and the tests of compatibility read earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.part }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.part }}-

      - name: Run this part of CI
        if: matrix.part != 'soak'
        run: .ci/run ${{ matrix.part }}

      - name: Run the soak
        if: matrix.part == 'soak'
        run: |
          .ci/install
          # This makes the Python environment, without which the tortures leave the Python client out.
          clients/python/run-tests tests/test_vectors.py
          .ci/soak

      - name: Keep the reports
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          if-no-files-found: ignore
          path: |
            target/ci-reports
            target/ci-logs
            target/ci-lint.log
            target/soak
            **/target/grid-logs

  # The tests run in a container, which has no engine to build these.
  images:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false

      - run: docker compose --profile '*' build
