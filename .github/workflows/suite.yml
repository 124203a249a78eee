name: Suite

on:
  workflow_call:
    inputs:
      command:
        description: The command that runs the suite
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    # As root on Debian and with micromamba, a suite installs the programs that it needs.
    container:
      image: node:26-bookworm
      # By default, Docker forbids the network namespace that Argo CD's controllers run in.
      options: --init --cap-add SYS_ADMIN
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade test runs an earlier commit.
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-${{ job.check_run_id }}
          path: .test-results
          include-hidden-files: true
