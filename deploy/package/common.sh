# shellcheck shell=bash disable=SC2034
# What the programs that pack Laurel share. They run in the root of the repository.
scratch=$PWD/.build-package
# What is installed below a prefix: bin, lib and share.
tree=$scratch/tree
version=$("$scratch/release/laureld" --version | cut -d ' ' -f 1)
SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(deploy/package/date)}
export SOURCE_DATE_EPOCH
umask 022
mkdir -p dist

# The paths of all shared libraries that the programs load.
libraries() { ldd "$tree"/bin/* | grep -oP '\s\K/\S+(?= \(0x)' | sort -u; }

# Makes a folder, or empties it.
renew() { rm -rf "$1" && mkdir -p "$1"; }
