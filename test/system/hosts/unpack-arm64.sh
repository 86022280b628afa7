#!/bin/sh
# unpack-arm64.sh BASE FOLDER: unpacks Node.js for arm64 and its dependencies into FOLDER/root, only its glibc into
# FOLDER/glibc, and an emulator into FOLDER/qemu. They come from the mirror of the Debian image BASE. Nothing is installed.
set -eu
base=$1
cd "$2"
own=$(dpkg --print-architecture)
mkdir -p apt/lists/partial apt/archives/partial qemu
: >apt/status
set -- -qq -o APT::Architecture=arm64 -o "APT::Architectures=arm64,$own" -o "Dir::State::Lists=$PWD/apt/lists" \
	-o "Dir::State::status=$PWD/apt/status" -o "Dir::Cache=$PWD/apt" -o "Dir::Etc::SourceList=$base/etc/apt/sources.list" \
	-o Dir::Etc::SourceParts=- -o "Dir::Etc::TrustedParts=$base/etc/apt/trusted.gpg.d"
apt-get "$@" update
apt-get "$@" install --download-only -y --no-install-recommends nodejs
for file in apt/archives/*.deb; do dpkg-deb -x "$file" root; done
dpkg-deb -x apt/archives/libc6_*.deb glibc
(cd apt && apt-get "$@" download "qemu-user:$own")
dpkg-deb --fsys-tarfile apt/qemu-user_*.deb | tar -x -C qemu ./usr/bin/qemu-aarch64
rm -r apt
