# Builds the files of a release. For a tag, it attaches them to a draft, which a maintainer publishes (RELEASING.md).
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    name: Build on ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      matrix:
        include:
          - runner: ubuntu-24.04
            files: release/*
          # The package and the chart are the same for all processors.
          - runner: ubuntu-24.04-arm
            files: release/*-linux-arm64.tar.gz
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The archive gets this Node, which is the build of the Node project.
      - uses: actions/setup-node@v5
        with:
          node-version: '26'
          package-manager-cache: false
      - uses: azure/setup-helm@v4
      - name: Check that the tag is the version of the package
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run release
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ matrix.runner }}
          path: ${{ matrix.files }}
          if-no-files-found: error
          compression-level: 0

  draft:
    name: Draft the release
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          path: release
          merge-multiple: true
      - run: node tools/release.mjs checksums
      - name: Take the notes from the changelog
        run: sed -n "/^## ${GITHUB_REF_NAME#v}\$/,/^## /{/^## /!p}" CHANGELOG.md >notes.md
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Quorate ${GITHUB_REF_NAME#v}" --notes-file notes.md release/*
        env:
          GH_TOKEN: ${{ github.token }}
