# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# The key that opens encrypted backups (docs/backup.md#encryption). It stays in a variable, and reaches age through a pipe.
KEY_PATTERN='AGE-SECRET-KEY-1[02-9AC-HJ-NP-Z]{58}'
# One key a line. Empty: none was given.
KEYS=''

# Debian's package depends on age. A host with docker has only what its admin has installed.
require_age() { command -v age >/dev/null || fail 'Encrypted backups need the program age on this host: apt-get install age'; }

# Prints the keys in a text. Dropping all other characters undoes UTF-16, byte order marks, quotes and wrapped lines.
find_keys() { LC_ALL=C tr -cd 'A-Za-z0-9-' | tr '[:lower:]' '[:upper:]' | { grep -oE "$KEY_PATTERN" || true; }; }

recipients_of() { printf '%s\n' "$1" | age-keygen -y 2>/dev/null; } # keys

read_keys() { # file
  local text
  [[ -e $1 && ! -d $1 ]] || fail "There is no key file $1."
  require_age
  text=$(timeout --foreground 600 head --bytes=65536 -- "$1" | tr -d '\0') || fail "$1 cannot be read."
  KEYS=$(say "$text" | find_keys)
  if [[ -n $KEYS ]]; then
    recipients_of "$KEYS" >/dev/null || fail "The key in $1 has a wrong character."
  elif [[ $text == age-encryption.org/* || $text == *'BEGIN AGE ENCRYPTED FILE'* ]]; then
    fail "$1 is itself encrypted. Use: --key <(age --decrypt $1)"
  elif [[ ${text^^} == *AGE-SECRET-KEY* ]]; then
    fail "The key in $1 is incomplete, or has a wrong character. A key has 74 characters."
  else
    fail "$1 has no key. A key begins with AGE-SECRET-KEY-1; the recipient, age1…, opens nothing."
  fi
}

require_key_for() { # archive, its recipient
  [[ -n $KEYS ]] || fail "$1 is encrypted. Add --key FILE, with the key of $2."
  [[ $(recipients_of "$KEYS") == *"$2"* ]] ||
    fail "The key does not open $1, which needs the key of $2. This is the key of $(recipients_of "$KEYS" | paste -sd ' ')."
}

decrypt() { age --decrypt --identity <(say "$KEYS"); }
