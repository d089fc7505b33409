#!/bin/bash
# Makes, verifies and restores whole backups (docs/backup.md). Root runs it on the host, also where the server is in containers.
# shellcheck disable=SC2034 # the files that it reads use its names
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin LC_ALL=C.UTF-8
umask 077

LIBRARY=$(dirname "$(realpath "$0")")
ENV_FILE=/etc/proxpanel/panel.env
# The time limit of each step that reads or writes the whole database.
MAX_STEP_SECONDS=21600
# here.sh is on-debian.sh or on-docker.sh.
for part in here database key recipient archive directory room verify make schedule restore undelete; do
  # shellcheck source=/dev/null
  source "$LIBRARY/$part.sh"
done

usage() {
  cat <<'USAGE'
usage: proxpanel-backup on [DIRECTORY]        backs up now and every night; run it on each server
       proxpanel-backup off                   ends the nightly backups, and keeps the files
       proxpanel-backup run [DIRECTORY]       backs up now
       proxpanel-backup verify FILE           restores into a temporary PostgreSQL, and checks it
       proxpanel-backup restore FILE ADDRESS  makes this new server main of a new cluster
       proxpanel-backup undelete FILE NAME... brings deleted subscribers back; run it on main
       proxpanel-backup undelete FILE --deleted-after TIME

Without DIRECTORY, it is the timer's; at first /var/backups/proxpanel.
  --keep COUNT     on: how many of this server's backups stay; 7 at first
  --no-timer       on: your own scheduler calls `run`
  --encrypt        on: makes a key and shows it once, unless the cluster encrypts already
  --encrypt-to RECIPIENT
                   on: encrypts the backups of all servers to this public key of age
  --replace-key    on: with one of those two, changes the cluster's recipient
  --no-encrypt     on: all servers stop encrypting
  --key FILE       verify, restore, undelete: the file with the key of an encrypted backup
  --apart          restore: although the old cluster still answers
  --no-radius      restore: does not set up FreeRADIUS
  --no-https       restore: does not turn on https
  --deleted-after TIME
                   undelete: such as "2027-03-04 14:30", "yesterday 14:30" or "2 hours ago"
  --dry-run        undelete: lists the subscribers, and changes nothing
  --yes            undelete: does not ask
USAGE
}

say() { printf '%s\n' "$*"; }

fail() {
  FAILURE=$*
  printf 'proxpanel-backup: %s\n' "$*" >&2
  exit 1
}

COMMAND=${1:-} OPERANDS=() KEEP='' KEY_FILE='' TIMER=yes RESTORE_OPTIONS=() SETUP_OPTIONS=()
WANTED='' REPLACE_KEY=no DELETED_AFTER='' DRY_RUN=no CONFIRMED=no
if [[ " $* " =~ \ (--help|-h)\  ]]; then usage && exit; fi
# Other messages repeat their argument.
[[ ${*^^} != *AGE-SECRET-KEY-1* ]] ||
  fail 'An argument is a secret key. --key takes the name of a file, and --encrypt-to the recipient, which begins with age1.'
while shift && (($# > 0)); do
  case $COMMAND,$1 in
    on,--keep | on,--keep=*)
      if [[ $1 == *=* ]]; then KEEP=${1#*=}; else KEEP=${2:-} && shift; fi
      [[ $KEEP =~ ^0*([1-9][0-9]{0,3})$ ]] || fail "--keep is a number from 1 to 9999, not \"$KEEP\"."
      KEEP=${BASH_REMATCH[1]}
      ;;
    on,--no-timer) TIMER=no ;;
    on,--encrypt) want new ;;
    on,--no-encrypt) want off ;;
    on,--encrypt-to | on,--encrypt-to=*)
      if [[ $1 == *=* ]]; then want_recipient "${1#*=}"; else want_recipient "${2:-}" && shift; fi
      ;;
    on,--replace-key) REPLACE_KEY=yes ;;
    verify,--key | verify,--key=* | restore,--key | restore,--key=* | undelete,--key | undelete,--key=*)
      if [[ $1 == *=* ]]; then KEY_FILE=${1#*=}; else KEY_FILE=${2:-} && shift; fi
      [[ -n $KEY_FILE ]] || fail '--key needs the name of a file.'
      ;;
    restore,--apart) RESTORE_OPTIONS+=("$1") ;;
    restore,--no-radius | restore,--no-https) SETUP_OPTIONS+=("$1") ;;
    undelete,--deleted-after | undelete,--deleted-after=*)
      if [[ $1 == *=* ]]; then DELETED_AFTER=${1#*=}; else DELETED_AFTER=${2:-} && shift; fi
      [[ $DELETED_AFTER == [!-]* ]] || fail '--deleted-after needs a time, such as "yesterday 14:30".'
      ;;
    undelete,--dry-run | set-up,--dry-run) DRY_RUN=yes ;;
    undelete,--yes) CONFIRMED=yes ;;
    undelete,--) OPERANDS+=("${@:2}") && break ;;
    "$COMMAND",-*) fail "$COMMAND has no option $1; see --help." ;;
    *) OPERANDS+=("$1") ;;
  esac
done
case $COMMAND,${#OPERANDS[@]} in
  on,[01]) action=turn_on ;;
  off,0) action=turn_off ;;
  run,[01]) action=run_backup ;;
  # For proxpanel-setup and the package's update.
  set-up,0) action=set_up_default ;;
  undo-set-up,0) action=undo_default ;;
  verify,1) action=verify_backup ;;
  restore,2) action=restore_backup ;;
  undelete,[1-9]*) action=undelete_subscribers ;;
  *)
    if [[ -f ${OPERANDS[1]:-} ]]; then fail 'Name one backup, not several.'; fi
    usage >&2
    exit 2
    ;;
esac
[[ $REPLACE_KEY == no || ${WANTED:-off} != off ]] || fail '--replace-key needs --encrypt or --encrypt-to RECIPIENT.'
((EUID == 0)) || fail 'Run this as root.'
trap 'fail "It was interrupted."' INT TERM HUP
if [[ $WANTED == new ]]; then exec {KEY_INPUT}<&0; fi
if [[ $COMMAND == undelete ]]; then exec {TERMINAL}<&0; fi
if [[ -n $KEY_FILE ]]; then read_keys "$KEY_FILE"; fi
"$action" "${OPERANDS[@]}" </dev/null
