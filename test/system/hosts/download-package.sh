#!/bin/sh
# download-package.sh BASE FOLDER PACKAGE: makes FOLDER an apt repository with one package from the mirror of the image BASE.
set -eu
base=$1 package=$3
cd "$2"
mkdir -p apt/lists/partial
set -- -qq -o "Dir::State::Lists=$PWD/apt/lists" -o Dir::State::status=/dev/null -o "Dir::Cache=$PWD/apt" \
	-o "Dir::Etc::SourceList=$base/etc/apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::Etc::TrustedParts=$base/etc/apt/trusted.gpg.d"
apt-get "$@" update
apt-get "$@" download "$package"
apt-cache "$@" show "$package" | sed "s|^Filename: .*|Filename: $(echo ./*.deb)|" >Packages
rm -r apt
