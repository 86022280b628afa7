#!/bin/sh
# fetch-kernel.sh BASE FOLDER: unpacks User Mode Linux into FOLDER, from the mirror of the image BASE.
# It is Debian 14's, because older builds lack the quick seccomp mode.
set -eu
base=$1
cd "$2"
mkdir -p apt/lists/partial
awk '/^deb / { print "deb", $2, "forky main"; exit }' "$base/etc/apt/sources.list" >apt/sources.list
set -- -qq -o "Dir::State::Lists=$PWD/apt/lists" -o Dir::State::status=/dev/null -o "Dir::Cache=$PWD/apt" -o Acquire::Languages=none \
	-o "Dir::Etc::SourceList=$PWD/apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::Etc::TrustedParts=$base/etc/apt/trusted.gpg.d"
apt-get "$@" update
apt-get "$@" download user-mode-linux
dpkg-deb -x user-mode-linux_*.deb .
rm -r apt user-mode-linux_*.deb
