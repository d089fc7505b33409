# shellcheck shell=bash disable=SC2154 # setup-on-debian.sh reads this file
# What proxpanel-setup does with Debian's FreeRADIUS (docs/radius-setup.md). Set-up goes on after a failure here, so `set -e` is off.
RADIUS_DIRECTORY=/etc/freeradius/proxpanel
RADIUS_DEFAULTS=/etc/default/freeradius
# No dependencies of our package: apt would start FreeRADIUS at an update, and in spite of --no-radius.
RADIUS_PACKAGES=(freeradius freeradius-postgresql freeradius-utils)

has_our_radius() {
  local used
  used=$(sed -n 's|^ *FREERADIUS_OPTIONS=.*-d *\(/[A-Za-z0-9._/-]*\).*|\1|p' $RADIUS_DEFAULTS 2>/dev/null | tail -1)
  grep -qs '^server proxpanel ' "${used:-/etc/freeradius/3.0}/servers.conf"
}

has_radius_packages() {
  [[ $(dpkg-query --show --showformat='${db:Status-Status}\n' "${RADIUS_PACKAGES[@]}" 2>/dev/null | grep -cx installed) == "${#RADIUS_PACKAGES[@]}" ]]
}

# Prints each sign that an admin runs a RADIUS server of their own here.
find_foreign_radius() {
  local link stock=/etc/freeradius/3.0
  dpkg --verify freeradius freeradius-config 2>/dev/null |
    awk '$1 ~ /5/ && $NF ~ "^/etc/(default/)?freeradius" { print $NF " was edited" }'
  find $stock/ -type f ! -path '*/certs/*' ! -name '*.dpkg-*' 2>/dev/null |
    grep -vxFf <(dpkg --listfiles freeradius-config 2>/dev/null) | sed 's/$/ was added/'
  # The package's script makes the standard links, so dpkg does not list them.
  for link in "$stock"/{mods,sites}-enabled/*; do
    if [[ -L $link ]] && ! grep -qswF -- "${link##*/}" /var/lib/dpkg/info/freeradius-config.postinst; then echo "$link was added"; fi
  done
  compgen -G '/etc/systemd/system/freeradius.service*' | sed 's/$/ exists/'
  if ! systemctl is-active --quiet freeradius && has_radius_port; then
    echo 'another program uses port 1812 or 1813'
  fi
}

configure_radius() {
  local foreign
  if has_our_radius && has_radius_packages; then
    if [[ $DRY_RUN == yes ]]; then return; fi
    # An earlier set-up may have ended before the start. What was turned off stays off.
    if systemctl is-enabled --quiet freeradius; then proxpanel-cluster radius --on; else proxpanel-cluster radius --refresh; fi
    return
  fi
  foreign=$(has_our_radius || find_foreign_radius)
  if [[ -n $foreign ]]; then
    say "RADIUS: left alone, because this server has one of its own (${foreign%%$'\n'*})."
    return
  fi
  has_radius_packages || change "RADIUS: install ${RADIUS_PACKAGES[*]}" install_radius || return
  change "RADIUS: configure ($RADIUS_DIRECTORY, $RADIUS_DEFAULTS), start" start_radius
}

install_radius() {
  local said apt=(env DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get --yes --quiet=2 --no-install-recommends
    -o DPkg::Lock::Timeout=300 -o Acquire::Retries=0 -o Acquire::http::Timeout=20)
  # Old package lists name files that the mirror no longer has.
  said=$(
    umask 022
    exec 2>&1 </dev/null
    "${apt[@]}" install "${RADIUS_PACKAGES[@]}" || { "${apt[@]}" update && "${apt[@]}" install "${RADIUS_PACKAGES[@]}"; }
  ) && return
  tail -3 <<<"$said"
  return 1
}

start_radius() {
  # After --undo, the directory is still there, with its ports and edits.
  if [[ ! -e $RADIUS_DIRECTORY/servers.conf ]]; then proxpanel-cluster radius --directory $RADIUS_DIRECTORY >/dev/null || return; fi
  # Debian has started it with the package's own configuration.
  systemctl stop freeradius || return
  systemctl enable --quiet freeradius || return
  has_our_radius || point_unit_at_our_radius || return
  proxpanel-cluster radius --on
}

point_unit_at_our_radius() {
  cp -p $RADIUS_DEFAULTS $RADIUS_DEFAULTS.before-proxpanel &&
    (umask 022 && echo "FREERADIUS_OPTIONS=\"-d $RADIUS_DIRECTORY\"" >$RADIUS_DEFAULTS.new) &&
    mv $RADIUS_DEFAULTS.new $RADIUS_DEFAULTS
}

undo_radius() {
  # An admin may have given the unit another configuration since.
  if [[ -e $RADIUS_DEFAULTS.before-proxpanel ]] && has_our_radius; then
    change 'RADIUS: stop, disable; its spool stays' restore_radius
  fi
}

restore_radius() {
  if has_radius_packages; then systemctl disable --now --quiet freeradius; fi
  rm -f $RADIUS_DIRECTORY/pg_service.conf
  as_panel rm -f /var/lib/proxpanel/radius.json
  mv $RADIUS_DEFAULTS.before-proxpanel $RADIUS_DEFAULTS
}
