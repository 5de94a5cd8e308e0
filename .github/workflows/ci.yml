name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run installs Debian's packages as root. The tests need an init process that collects ended processes.
    container:
      image: debian:bookworm
      options: --init
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    steps:
      - name: Install what a bare Debian lacks
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git iproute2 procps python3
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # .ci/check-api needs the commit of the previous release
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      # In a container, the cache of setup-java would use $HOME, but Maven uses the home directory of root.
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-ci-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-ci-
      - run: .ci/run
      - name: Build the manual
        if: matrix.java == 17
        run: |
          apt-get install -y -qq --no-install-recommends mkdocs mkdocs-material python3-pymdownx
          docs/site/build

  developer-machine:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    # These jobs have not run yet, so they do not block a change. Remove this line once they pass.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: ./awa demo --once
        if: runner.os != 'Windows'
      - run: awa demo --once
        if: runner.os == 'Windows'
        shell: cmd
      - run: mvn -B verify
      - run: mvn -B install -DskipTests
