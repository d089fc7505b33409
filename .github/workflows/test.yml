# Runs the test tiers side by side (CONTRIBUTING.md#github-actions).
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        tier: [quick, integration, system]
    env:
      NAME: ${{ matrix.tier }}
      COMMAND: npm test -- --tier ${{ matrix.tier }}
    steps: &steps
      - uses: actions/checkout@v6
        with:
          # The version counts the commits, and the tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - name: Build the Debian 12 image
        run: docker build --tag proxpanel-dev .devcontainer
      # --init           reaps killed processes. PostgreSQL does not start again while its old process is a zombie.
      # --privileged     allows network namespaces, mounts, loop devices, docker and systemd-nspawn.
      # --cgroupns=host  lets docker and systemd make control groups with controllers inside the container.
      # --volume=/tmp    puts the tests' files on a real file system, because overlays cannot be stored on an overlay.
      - name: Test
        run: |
          docker run --rm --init --privileged --cgroupns=host --volume=/tmp --env CI=true \
            --volume "$PWD:/proxpanel" --workdir /proxpanel proxpanel-dev sh -c "$COMMAND"
      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ env.NAME }}
          path: |
            test-results/
            e2e/test-results/
          if-no-files-found: ignore
          retention-days: 14

  install:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      NAME: install
      COMMAND: npm run test:install
    steps: *steps

  # One job for each step, because a job may last six hours at most.
  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        step:
          - long-servers
          - long-browser
          - long-system
          - long-hosts
          - releases
          - seeds
          - kill-rounds
          - incidents
          - latent-faults
          - mutants
    env:
      NAME: ${{ matrix.step }}
      COMMAND: npm test -- --only ${{ matrix.step }}
    steps: *steps
