name: Long tests

on:
  schedule:
    - cron: '23 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

# docs/development/long-tests.md describes the parts, and says why some are missing here.
jobs:
  long:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: debian:bookworm
      # Some parts create network namespaces, loop devices, and overlay mounts below /tmp.
      options: --init --privileged --volume /tmp
    strategy:
      fail-fast: false
      matrix:
        include:
          - part: cluster
          - part: model
            packages: spin gcc libc6-dev
          - part: mutation
          - part: simulations
          - part: libraries
            packages: mariadb-server
          - part: servers
          - part: upgrades
          - part: examples
          - part: faults
          - part: network
            packages: iputils-arping iputils-ping keepalived
          - part: hosts
            packages: dnsmasq-base resource-agents fence-agents kmod psmisc
          - part: consoles
            packages: >-
              zabbix-server-pgsql zabbix-frontend-php zabbix-java-gateway php-cli php-pgsql php-mbstring php-xml php-gd php-bcmath
              nagios4-core libpostgresql-jdbc-java libhikaricp-java icinga2-bin default-jdk visualvm xvfb fonts-dejavu-core
          - part: packages
            packages: debootstrap systemd-container rpm
          - part: patching
            packages: debootstrap systemd-container
          - part: stricter-rules
            packages: debootstrap systemd-container
          - part: repairs
            packages: debootstrap systemd-container
          - part: slow-stops
            packages: debootstrap systemd-container
          - part: tutorials
            packages: debootstrap systemd-container
          - part: release
    env:
      DEBIAN_FRONTEND: noninteractive
      PART: ${{ matrix.part }}
      PACKAGES: ca-certificates git iproute2 procps python3 unzip ${{ matrix.packages }}
    steps:
      - name: Install what this part needs
        run: |
          apt-get update -qq
          echo "$PACKAGES" | xargs apt-get install -y -qq --no-install-recommends
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade tests build the previous release
          persist-credentials: false
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-long-${{ matrix.part }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-long-
      - run: .ci/install
      - uses: gradle/actions/setup-gradle@v4
        if: matrix.part == 'release'
        with:
          gradle-version: '8.14'
      - run: .ci/long "$PART"
      - name: Fail if a script lacked a prerequisite
        run: |
          if grep '^skipped: ' "target/long/$PART.log"; then exit 1; fi
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: logs-${{ matrix.part }}
          retention-days: 14
          path: |
            target/long
            target/mutation
            **/target/*-reports
