#!/bin/bash
# write-manual.sh TREE VERSION: writes the manual pages and bash's completions into the tree of the package. Both are made out of
# the texts that the programs show as their help, so they always say the same.
set -euo pipefail
tree=$1 version=$2
cd "$(dirname "$0")"
repository=$(realpath ../..)

# Each command with its program, such as "proxpanel-cluster user add", and its help.
COMMANDS=()
declare -A HELP

add() { # command, help
  COMMANDS+=("$1")
  HELP[$1]=$2
}

# Adds a command of proxpanel-cluster, and the commands below it.
add_with_children() { # words of the command
  local text child children
  text=$("$repository/node_modules/.bin/node" "$repository/apps/bff/dist/cli.js" "$@" --help)
  add "proxpanel-cluster${*:+ $*}" "$text"
  mapfile -t children < <(sed -n '/^Commands:$/,/^$/s/^  \([a-z][a-z-]*\).*/\1/p' <<<"$text")
  for child in "${children[@]}"; do
    if [[ $child != help ]]; then add_with_children "$@" "$child"; fi
  done
}

usage_in() { sed -n "/<<'USAGE'/,/^USAGE\$/{//!p}" "$1"; } # shell program

# Prints a text as it is. A manual page would change some of its characters.
verbatim() { # text
  printf '.nf\n.in 0\n'
  sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e "s/'/\\\\(aq/g" -e 's/`/\\(ga/g' -e 's/^\./\\\&./' <<<"$1"
  printf '.in\n.fi\n'
}

manual() { # program, sentence
  local command last=''
  printf '.TH %s 8 "" "ProxPanel %s"\n.SH NAME\n%s \\- %s\n' "${1^^}" "$version" "$1" "$2"
  for command in "${COMMANDS[@]}"; do
    if [[ $command != "$1"* || ${HELP[$command]} == "$last" ]]; then continue; fi
    last=${HELP[$command]}
    if [[ $command == "$1" ]]; then echo '.SH DESCRIPTION'; else echo ".SH \"${command#"$1 "}\""; fi
    verbatim "$last"
  done
}

# Prints what can follow a command: the commands below it, and its options.
words_after() { # command
  local other
  for other in "${COMMANDS[@]}"; do
    if [[ $other == "$1 "* && ${other#"$1 "} != *' '* ]]; then echo "${other#"$1 "}"; fi
  done
  grep -oE -- '--[a-z][a-z-]+' <<<"${HELP[$1]}" | sort -u
}

# The first line of `case` that fits counts. So the last commands come first, because they are below others.
completion() { # program
  local index command name=_${1//-/_}
  printf '# Completes the commands and options of %s.\n%s() {\n  local words\n' "$1" "$name"
  # shellcheck disable=SC2016 # bash expands it at each completion
  echo '  case "$1 ${COMP_WORDS[*]:1:COMP_CWORD-1} " in'
  for ((index = ${#COMMANDS[@]} - 1; index >= 0; index--)); do
    command=${COMMANDS[index]}
    if [[ $command != "$1"* ]]; then continue; fi
    printf "    *'%s '*) words='%s' ;;\n" "${command#"$1"}" "$(words_after "$command" | paste -sd ' ')"
  done
  # shellcheck disable=SC2016
  printf '  esac\n  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2")\n}\ncomplete -o default -F %s %s\n' "$name" "$1"
}

write() { # program, sentence
  manual "$1" "$2" | gzip -9n | install -D -m 0644 /dev/stdin "$tree/usr/share/man/man8/$1.8.gz"
  completion "$1" | install -D -m 0644 /dev/stdin "$tree/usr/share/bash-completion/completions/$1"
}

add_with_children
add 'proxpanel-cluster update' "$(usage_in update.sh)"
add 'proxpanel-cluster os-update' "$(usage_in update.sh)"
add proxpanel-backup "$(usage_in ../backup/proxpanel-backup.sh)"
add proxpanel-setup "$(usage_in proxpanel-setup.sh)"
add proxpanel-arbiter "$(usage_in proxpanel-arbiter.sh)"
add proxpanel-script "$(sed -n "s/^ *echo '\(usage: .*\)' >&2\$/\1/p" proxpanel-script.sh)"
write proxpanel-cluster "looks after ProxPanel's cluster on this server"
write proxpanel-backup 'makes, verifies and restores backups of ProxPanel'
write proxpanel-setup 'sets up ProxPanel on this server'
write proxpanel-arbiter 'sets up the arbiter on a third machine'
write proxpanel-script 'runs a script that the panel has made'
