#!/bin/sh
# unpack-arm64.sh BASE FOLDER: unpacks Node.js for arm64 and its dependencies into FOLDER/root. They come from the mirror
# of the Debian image BASE. Nothing is installed.
set -eu
base=$1
cd "$2"
mkdir -p apt/lists/partial apt/archives/partial root
: >apt/status
set -- -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State::Lists=$PWD/apt/lists" \
	-o "Dir::State::status=$PWD/apt/status" -o "Dir::Cache=$PWD/apt" -o "Dir::Etc::SourceList=$base/etc/apt/sources.list" \
	-o Dir::Etc::SourceParts=- -o "Dir::Etc::TrustedParts=$base/etc/apt/trusted.gpg.d"
apt-get "$@" update
apt-get "$@" install --download-only -y --no-install-recommends nodejs
for file in apt/archives/*.deb; do dpkg-deb -x "$file" root; done
rm -r apt
