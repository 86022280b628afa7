# Publishes a tag. docs/internals/release.md has the steps for the owner.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

concurrency: release

env:
  TAG: ${{ github.ref_name }}
  GH_REPO: ${{ github.repository }}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          # The script compares the tag with all others.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@6044e13b5dc448c55e2357c09f80417699197238 # v6.2.0
        with:
          node-version-file: packaging/repository/node-version
      - name: Fetch the tools and Node.js
        run: |
          sudo apt-get update
          sudo apt-get install -y dpkg-dev debhelper rpm libatomic1-arm64-cross
          npm ci --ignore-scripts
          packaging/repository/fetch-node.sh "$RUNNER_TEMP/node"
      - name: Build
        run: npm run release -- "$TAG" "$RUNNER_TEMP/node/x64" "$RUNNER_TEMP/node/arm64"
        env:
          DEBFULLNAME: ${{ vars.DEBFULLNAME }}
          DEBEMAIL: ${{ vars.DEBEMAIL }}
      - name: Install on Ubuntu
        run: |
          sudo apt-get install -y --no-install-recommends ./release/packages/pairbeat_*_amd64.deb
          pairbeat --version
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6
        with:
          name: packages
          path: release/packages
          if-no-files-found: error

  # Only this job gets the key. It runs no npm package, and nothing that the build has made.
  sign:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    environment: release
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Fetch the tools and Node.js
        run: |
          sudo apt-get update
          sudo apt-get install -y apt-utils gpg gpg-agent rpm createrepo-c
          packaging/repository/fetch-node.sh "$RUNNER_TEMP/node"
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7
        with:
          name: packages
          path: release/packages
      - name: Sign
        run: |
          "$RUNNER_TEMP/node/x64/bin/node" packaging/repository/sign.ts "$TAG"
        env:
          PAIRBEAT_SIGNING_KEY: ${{ secrets.PAIRBEAT_SIGNING_KEY }}
          PAIRBEAT_SIGNING_PASSPHRASE: ${{ secrets.PAIRBEAT_SIGNING_PASSPHRASE }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6
        with:
          name: release
          path: release/upload
          if-no-files-found: error

  publish:
    needs: sign
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7
        with:
          name: release
      # gh keeps a draft until it has uploaded every file. It fails if the release exists, so no published file changes.
      - run: gh release create "$TAG" "$TAG"/* --verify-tag --latest --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$TAG/CHANGELOG.md)."
        env:
          GH_TOKEN: ${{ github.token }}

  # This is a separate job so that it can be repeated alone.
  publish-dnf-index:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7
        with:
          name: release
      # A prerelease never becomes the latest release, from which apt reads. repomd.xml names the other files, so it comes last.
      - run: |
          gh release view repodata >/dev/null || gh release create repodata --prerelease --notes "The index for dnf."
          gh release upload repodata repodata/*.gz --clobber
          gh release upload repodata repodata/repomd.xml repodata/repomd.xml.asc --clobber
        env:
          GH_TOKEN: ${{ github.token }}
