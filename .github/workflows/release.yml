name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  pack:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: Check that the tag names the version of the packages
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The packages have version $version. Run yarn release:version, commit, and tag that commit."
            exit 1
          fi
      - run: npm run release:pack -- --bundles
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: |
            release/*.tgz
            release/*.tar.gz

  test:
    needs: pack
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run check
          - npm test
          - npm run test:integration
    uses: ./.github/workflows/suite.yml
    with:
      command: ${{ matrix.command }}

  release-tests:
    needs: pack
    uses: ./.github/workflows/release-tests.yml

  attach:
    needs: [test, release-tests]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz ./*.tar.gz --verify-tag --notes '' --prerelease="$IS_PRERELEASE"
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}

  # To switch this on, set the variable NPM_REGISTRY and the secret NPM_TOKEN.
  publish:
    needs: attach
    if: vars.NPM_REGISTRY != ''
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - uses: actions/setup-node@v4
        with:
          node-version: 26
          registry-url: ${{ vars.NPM_REGISTRY }}
      - run: for file in ./*.tgz; do npm publish "$file" --tag "$DIST_TAG"; done
        env:
          DIST_TAG: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
