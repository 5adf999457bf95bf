# Builds Samsa for each system, and runs `samsa self-test` on a real machine of that system.
# This workflow has never run.
name: systems
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read

jobs:
  build-and-try:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        if: runner.os == 'Linux'
      - run: sudo env "PATH=$PATH" app/install/tools /opt/samsa-tools
        if: runner.os == 'Linux'
      - run: app/run self-test
      - run: app/run --demo --check build/samsa.png
        env:
          QT_QPA_PLATFORM: offscreen

  build-for-windows:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 180
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git bzip2
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - run: app/install/tools /opt/samsa-tools
      - run: app/cross windows-x64 zip
      - uses: actions/upload-artifact@v7
        with:
          name: samsa-windows-x64
          path: build/cross/windows-x64/*.zip

  try-on-windows:
    needs: build-for-windows
    runs-on: windows-2022
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: samsa-windows-x64
      - run: 7z x ./*.zip && cd ./samsa-*/ && ./samsa.exe self-test && ./samsa.exe --demo --check samsa.png
        shell: bash
