# A tag such as v1.2.3 runs app/release, and attaches its files to a draft release, which a maintainer then publishes.
# This workflow has never run on GitHub.
name: release
on:
  push:
    tags: ['v*']
permissions: {}

jobs:
  build-and-try:
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # The files need the C library of the system that made them, so this is the oldest one.
      options: --privileged # The checks mount clean systems and run Podman.
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git bzip2
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: app/release "$GITHUB_REF_NAME" version
      - name: Let git read the commit's time, which is part of the package's version
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3
      - run: app/install/tools /opt/samsa-tools
      # Their folder stays off the PATH, because CMake would take libraries from it.
      - name: Install Java, Maven and Node.js
        run: |
          micromamba create -q -y --override-channels -c conda-forge -p /opt/samsa-languages openjdk=25 maven nodejs=26
          for name in java javac mvn node npm; do ln -s "/opt/samsa-languages/bin/$name" /usr/local/bin; done
      - run: app/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: build/${{ github.ref_name }}
          if-no-files-found: error

  # Only this job may write, and it runs none of the project's code or its dependencies.
  draft:
    needs: build-and-try
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - run: >-
          gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --title "Samsa ${GITHUB_REF_NAME#v}"
          --notes "Before you upgrade, read the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
