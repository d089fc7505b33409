# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# The file of a whole backup (docs/backup.md#the-file).
FORMAT_VERSION=1
MEMBERS=(manifest.txt rows.txt roles.sql panel.tar.gz database.dump)

member() { tar --extract --to-stdout --occurrence --force-local --file "$1" "$2"; } # archive, name

manifest_number() { member "$1" manifest.txt | sed -n "s/^$2=\([1-9][0-9]*\)\$/\1/p"; } # archive, name

# Writes backup.tar beside its members, and removes them.
pack_archive() { # directory, size of the database in bytes
  printf '%s\n' "format_version=$FORMAT_VERSION" "postgres_version=$VERSION" "database_bytes=$2" \
    "system_identifier=$SYSTEM_IDENTIFIER" >"$1/manifest.txt" &&
    env --chdir="$1" sha256sum "${MEMBERS[@]}" >"$1/SHA256SUMS" &&
    env --chdir="$1" tar --create --remove-files --file backup.tar SHA256SUMS "${MEMBERS[@]}" &&
    sync "$1/backup.tar"
}

check_archive() { # archive
  local sums name sum needed
  [[ -f $1 ]] || fail "There is no file $1."
  if member "$1" node.json &>/dev/null; then fail "$1 has no database. It is for: proxpanel-cluster restore"; fi
  needed=$(manifest_number "$1" format_version 2>/dev/null) || fail "$1 is truncated, or no file of proxpanel-backup."
  ((needed <= FORMAT_VERSION)) || fail "A newer panel wrote $1. Install that version."
  sums=$(member "$1" SHA256SUMS) || fail "$1 is truncated or damaged: it has no checksums."
  for name in "${MEMBERS[@]}"; do
    if ! sum=$(member "$1" "$name" 2>/dev/null | sha256sum) || [[ $sums != *"${sum%-}$name"* ]]; then
      fail "$1 is truncated or damaged: $name does not match its checksum."
    fi
  done
  needed=$(manifest_number "$1" postgres_version)
  ((needed <= VERSION)) || fail "$1 needs PostgreSQL $needed or newer, and this server has $VERSION."
}

# The panel's commands take a file, and its container sees none of the host's.
# shellcheck disable=SC2016 # the inner shell expands them
IN_TEMPORARY='set -e; directory=$(mktemp -d); trap "rm -r $directory" EXIT; file=$directory/panel.tar.gz'

# shellcheck disable=SC2016
print_panel_file() { in_panel bash -c "$IN_TEMPORARY"'; proxpanel-cluster backup "$file" >/dev/null; cat "$file"'; }

# with_panel_file ARCHIVE COMMAND…: runs it where the panel is, with the archive's panel.tar.gz as its last argument.
with_panel_file() {
  local size
  size=$(member "$1" panel.tar.gz | wc --bytes)
  # shellcheck disable=SC2016
  { member "$1" panel.tar.gz && cat; } | in_panel bash -c "$IN_TEMPORARY"'
    dd of="$file" count="$0" iflag=count_bytes,fullblock bs=64K status=none; "$@" "$file"' "$size" "${@:2}"
}
