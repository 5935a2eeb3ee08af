#!/bin/sh
# Makes a container's root of an installed Debian. mmdebstrap calls it with the folder of the new system.
set -e
new=${1:?}

# A new volume takes its owner and mode from the folder that it covers.
chroot "$new" install --directory --owner quoin --group quoin --mode 700 /var/lib/quoin /var/cache/quoin

# These came from the machine that builds; the engine brings its own.
rm -f "$new/etc/resolv.conf" "$new/etc/hostname"
touch "$new/etc/resolv.conf" "$new/etc/hostname"

# Nothing in the container needs to become root.
find "$new/usr" -xdev -type f -perm /6000 -exec chmod ug-s {} +

"$STRIP" --strip-unneeded "$new/usr/lib/quoin/bin/node"
rm -rf "$new/usr/share/fonts/X11/Type1" "$new"/var/cache/ldconfig "$new"/var/log/*
