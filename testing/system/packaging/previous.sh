# Prepares hosts that run the previous release, for the tests of upgrades. Skips the test if that release is not available.
# The caller sets $here and $deb, and later $work and $shared.

previous=13aaea89
if [ -z "${PREVIOUS_DEB:-}" ] && ! git -C "$here" cat-file -e "$previous^{commit}"; then
  echo "skipped: needs commit $previous"
  exit 0
fi

# create_previous_image PACKAGE…: creates $work/image with these Debian packages. Its /root has the previous release, and this one as next.deb.
create_previous_image() {
  if [ -z "${PREVIOUS_DEB:-}" ]; then
    mkdir "$work/previous"
    git -C "$here/../../.." archive "$previous" | tar x -C "$work/previous"
    (cd "$work/previous" && mvn -B -q package -DskipTests -pl packaging -am) >"$work/output" 2>&1 || fail "$(cat "$work/output")"
    PREVIOUS_DEB=$(echo "$work"/previous/packaging/target/awa_*_all.deb)
  fi
  local base=${BARE_DEBIAN:-$work/base}
  bootstrap "$base"
  cp "$deb" "$base/root/"
  download_dependencies "$base" "/root/${deb##*/}"
  download_dependencies "$base" --no-install-recommends "$@"
  cp -a "$base" "$work/image"
  rm "$work"/image/root/awa_*
  cp "$PREVIOUS_DEB" "$work/image/root/awa_previous_all.deb"
  dpkg-deb -R "$deb" "$work/next"
  sed -i 's/^Version: .*/Version: 999/' "$work/next/DEBIAN/control"
  dpkg-deb -Znone -b "$work/next" "$work/image/root/next.deb" >/dev/null
  mkdir -p "$work"/image/{srv/db,etc/postgresql-common/createcluster.d}
  echo 'create_main_cluster = false' >"$work/image/etc/postgresql-common/createcluster.d/none.conf"
  echo force-unsafe-io >"$work/image/etc/dpkg/dpkg.cfg.d/fast"
  DEBIAN_FRONTEND=noninteractive unshare --net --pid --fork chroot "$work/image" \
    apt-get -qq install -y --no-install-recommends "$@" >"$work/output" 2>&1 || fail "$(cat "$work/output")"
}

# Creates an empty file system on the block device $disk. All hosts see the directory $shared, which contains that device, as /shared.
create_shared_disk() {
  mkdir -p "$shared"
  truncate -s 256M "$work/disk"
  mkfs.ext4 -q "$work/disk"
  disk=$(losetup --find --show "$work/disk")
  exec 8<"$disk"
  losetup --detach "$disk" # takes effect when this script and the hosts have ended
  cp -a "$disk" "$shared/disk" # the agent would unmount a device that is bound into a host
  disk=/shared/disk
  nspawn_options=(--bind="$shared:/shared")
}
