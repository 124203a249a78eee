name: Release tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    uses: ./.github/workflows/suite.yml
    with:
      command: npm run test:release

  # Follows the registry, so it can fail without a commit and does not block merging.
  newest-backstage:
    uses: ./.github/workflows/suite.yml
    with:
      command: npm run test:release -- installation -- newest
