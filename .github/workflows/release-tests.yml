name: Release tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  # The whole suite takes longer than one job may run.
  release:
    strategy:
      fail-fast: false
      matrix:
        stages:
          - installation other-apps from-git mcp dynamic
          - yarn-test more-e2e argocd argocd-api
          - upgrade slow postgres bad-days all-faults
    uses: ./.github/workflows/suite.yml
    with:
      command: npm run test:release -- ${{ matrix.stages }}

  # Follows the registry, so it can fail without a commit and must not block a release.
  newest-backstage:
    if: github.ref_type != 'tag'
    uses: ./.github/workflows/suite.yml
    with:
      command: npm run test:release -- installation -- newest
