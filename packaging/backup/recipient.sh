# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# Whom the cluster's backups are encrypted to (docs/backup.md#encryption). It is a setting of the database `proxpanel`: PostgreSQL
# replicates it, a dump has it, and only a superuser on main can change it. No page and no API offers that.

setting_sql() { # name
  say "(SELECT split_part(setting, '=', 2) FROM pg_db_role_setting JOIN pg_database ON pg_database.oid = setdatabase,
    unnest(setconfig) AS setting WHERE datname = 'proxpanel' AND setrole = 0 AND starts_with(setting, 'proxpanel.$1='))"
}

is_recipient() { [[ $1 =~ ^age1[02-9ac-hj-np-z]{58}$ ]]; }

# Sets IN_RECOVERY (t or f), and:
#   RECIPIENT        empty if backups are clear
#   STORED           the same, but `off` after --no-encrypt
#   PROVEN           the recipient whose key has passed a `verify`
read_recipient() {
  local row
  row=$(query postgres <<<"SELECT pg_is_in_recovery(), $(setting_sql backup_recipient), $(setting_sql backup_proven)") ||
    fail 'PostgreSQL does not answer.'
  IFS='|' read -r IN_RECOVERY STORED PROVEN <<<"$row"
  RECIPIENT=${STORED#off}
}

# The database may be older than the directory: after a restore, a new installation, or a failover that lost the change.
refuse_forgotten_recipient() {
  [[ -n $STORED || -z $MARKED_RECIPIENT ]] ||
    fail "The backups in $DIRECTORY were encrypted, but this cluster has no recipient. On main, repeat \"proxpanel-backup on\" with --encrypt-to $MARKED_RECIPIENT if that is yours, or with --no-encrypt."
}

fail_for_recipient() { # text
  fail "\"$1\" is no recipient, or has a wrong character. One has 62 characters, begins with age1, and is printed by: age-keygen -y KEYFILE"
}

# age knows the checksum. Other kinds of recipients would make it run a plugin.
require_usable_recipient() { # recipient
  require_age
  if ! is_recipient "$1" || ! age --encrypt --recipient "$1" </dev/null &>/dev/null; then fail_for_recipient "$1"; fi
}

want() { # new|off|recipient
  [[ -z $WANTED || $WANTED == "$1" ]] || fail 'Give only one of --encrypt, --encrypt-to and --no-encrypt.'
  WANTED=$1
}

want_recipient() { # as it was pasted
  local recipient=${1//[[:space:]]/}
  [[ -n $recipient ]] || fail '--encrypt-to needs a recipient, which begins with age1.'
  is_recipient "${recipient,,}" || fail_for_recipient "$1"
  want "${recipient,,}"
}

# An older panel's program knows no recipient, and would write clear backups once its server is main.
refuse_mixed_versions() {
  local names
  names=$(query proxpanel <<<"
    SELECT string_agg(other.display_name, ', ' ORDER BY other.id)
      FROM cluster_config JOIN cluster_nodes own ON own.id = node_id, cluster_nodes other
     WHERE is_active AND other.status <> 'removed' AND other.version <> own.version") || fail 'PostgreSQL does not answer.'
  [[ -z $names ]] || fail "First update all servers to one version: $names has another, and might not encrypt. Nothing was changed."
}

# Sets WANTED to the recipient of a new key, once the admin has shown that the key is saved.
generate_key() {
  local key line tries=0
  require_age
  key=$(age-keygen 2>/dev/null | find_keys)
  printf '%s\n' 'This key opens the backups. No server stores it, and it is not shown again. Without it, they are lost.' \
    'Save it away from these servers, for example in a password manager:' '' "$key" ''
  while ((tries < 3)); do
    printf 'Paste the key from where you saved it (it is not shown): '
    line=''
    # A saved file may have comments and empty lines.
    while read -r -s -t 1800 -u "$KEY_INPUT" line && [[ $line =~ ^[[:space:]]*(#|$) && ${line^^} != *AGE-SECRET* ]]; do :; done
    echo
    if [[ $(say "$line" | find_keys) == "$key" ]]; then
      WANTED=$(recipients_of "$key")
      return
    fi
    [[ -n $line ]] || break
    say 'That is not the key above.'
    tries=$((tries + 1))
  done
  fail 'The key was not pasted back, so nothing was changed and that key is void. A script uses --encrypt-to RECIPIENT.'
}

# Decides what `on` stores, and changes nothing. WANTED is the option: empty, `new`, `off` or a recipient. It becomes the new value
# of the setting, or empty if that stays.
choose_recipient() {
  if [[ $WANTED == "$STORED" || ($WANTED == new && -n $RECIPIENT && $REPLACE_KEY == no) ]]; then WANTED=''; fi
  # There is nothing to turn off.
  if [[ $WANTED == off && -z $STORED && -z $MARKED_RECIPIENT ]]; then WANTED=''; fi
  if [[ -z $WANTED ]]; then
    refuse_forgotten_recipient
    if [[ -n $RECIPIENT ]]; then require_usable_recipient "$RECIPIENT"; fi
    return
  fi
  if [[ $WANTED != new && $WANTED != off ]]; then require_usable_recipient "$WANTED"; fi
  [[ $IN_RECOVERY == f ]] ||
    fail "The cluster's backups are ${RECIPIENT:+encrypted to }${RECIPIENT:-not encrypted}, and only main can change that. Run this command there first. Nothing was changed."
  if [[ $WANTED == off ]]; then return; fi
  [[ -z $RECIPIENT || $REPLACE_KEY == yes ]] ||
    fail "The cluster's backups are encrypted to $RECIPIENT. To change that for all servers, add --replace-key. Nothing was changed."
  refuse_mixed_versions
  if [[ $WANTED == new ]]; then generate_key; fi
}

store_recipient() {
  local before=''
  if is_recipient "$RECIPIENT"; then before=$RECIPIENT; fi
  query proxpanel <<SQL || fail 'The recipient could not be stored. Does this server accept writes?'
BEGIN;
ALTER DATABASE proxpanel SET proxpanel.backup_recipient = '$WANTED';
INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('this server', 'change', 'settings', 'backup',
  jsonb_build_object('backup_recipient', jsonb_build_array(nullif('$before', ''), nullif('$WANTED', 'off'))));
COMMIT;
SQL
  read_recipient
  if [[ -n $before ]]; then say "Keep the old key: the earlier backups still need it ($before)."; fi
}

say_recipient() {
  if [[ -n $RECIPIENT ]]; then
    say "The backups of all servers are encrypted to $RECIPIENT."
  else
    say 'The backups are not encrypted. To encrypt them, run this command on main with --encrypt.'
  fi
}

# After a `verify` with the key. A spare machine, whose PostgreSQL may be down, has nothing to record.
record_proof() { # archive
  local recipient
  recipient=$(recipient_of_archive "$1")
  if [[ -z $recipient ]] || ! (read_recipient) 2>/dev/null; then return; fi
  read_recipient
  if [[ $recipient != "$RECIPIENT" || $recipient == "$PROVEN" ]]; then return; fi
  if [[ $IN_RECOVERY == t ]]; then
    say 'Backups from before this key are pruned only after this command has run on main.'
    return
  fi
  query postgres <<<"ALTER DATABASE proxpanel SET proxpanel.backup_proven = '$recipient'" ||
    fail 'The backup and the key are good, but that could not be recorded. Does this server accept writes?'
  say 'The key works. From now on, backups from before it are pruned like the others.'
}
