#!/bin/sh
# build-release.sh DIRECTORY VERSION: makes the package of this release in packaging/releases.txt, and prints its name. Tests of updates
# begin with it. The release is built by its own scripts, from its own commit. DIRECTORY keeps the package for the next run.
set -eu
umask 022
mkdir -p "$1"
target=$(realpath "$1")
cd "$(dirname "$0")/../.."
read -r version commit <<RELEASE
$(awk -v version="$2" '$1 == version' packaging/releases.txt)
RELEASE
git cat-file -e "$commit^{commit}" 2>/dev/null || {
  echo "This checkout does not have the commit of release $2 (packaging/releases.txt)." >&2
  exit 1
}
kept=$target/$commit.deb

# Another test run may make the same package.
exec 9>"$kept.lock"
flock 9
if [ ! -e "$kept" ]; then
  tree=$(mktemp -d)
  trap 'rm -rf "$tree"' EXIT
  trap 'exit 130' INT TERM HUP
  git archive "$commit" | tar --extract --directory "$tree"
  # The version comes from git. So the copy gets a repository of its own, in which its only commit has the tag.
  mine() { git -C "$tree" -c user.name=release -c user.email=release@localhost "$@" >&2; }
  mine init --quiet
  mine add --all
  mine commit --quiet --no-verify --message "$version"
  mine tag "v$version"
  # Without 9>&-, a process that the build leaves behind would keep the lock.
  made=$(cd "$tree" && XZ_LEVEL=1 sh packages/testbed/bootstrap.sh package "$tree" 9>&-)
  mv "$made" "$kept"
fi
echo "$kept"
