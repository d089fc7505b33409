# Whether main compresses the clone, and how. Compression pays only if the link is slower than the compressor.

# Measures the link: main sends up to 512 rows of 64 kB, and stops after 0.2 s. Main's clock decides, so the start of
# psql or docker does not count. The text varies, because a tunnel may compress it.
PROBE_ROWS=512
PROBE_SQL="SELECT (SELECT string_agg(md5(n::text), '') FROM generate_series(1, 2048) AS n)
  FROM generate_series(1, $PROBE_ROWS) WHERE clock_timestamp() < statement_timestamp() + interval '0.2 s'"

check_compression_choice() {
  case ${PROXPANEL_COMPRESS:-auto} in
    auto | zstd | lz4 | off) ;;
    *) fail 2 "PROXPANEL_COMPRESS must be auto, zstd, lz4 or off, and not \"$PROXPANEL_COMPRESS\"." ;;
  esac
}

# Prints the methods that pay on this link, the best first. Prints nothing if the link is fast or cannot be measured.
# All rows mean 170 MB/s or more. Above half of that, zstd would be the bottleneck: it shrinks the data more than
# lz4 does, but needs twice the CPU.
methods_for_link() {
  local rows
  rows=$(ask_main "$PROBE_SQL" --output=/dev/null -c '\echo :ROW_COUNT') || return 0
  if ((rows < PROBE_ROWS / 2)); then
    printf 'zstd lz4'
  elif ((rows < PROBE_ROWS)); then
    printf 'lz4'
  fi
}

# Prints the first of these methods that both servers have. A PostgreSQL offers for wal_compression exactly the
# methods that it was built with, and pg_basebackup is from the same build.
common_method() { # methods
  local method mains
  # Main's pg_hba.conf may allow only replication. Then pg_basebackup itself says if main lacks the method.
  mains=$(ask_main "SELECT enumvals FROM pg_settings WHERE name = 'wal_compression'") || mains=$*
  for method in "$@"; do
    if [[ $mains == *"$method"* ]] && accepts_setting wal_compression "$method"; then
      printf '%s' "$method"
      return 0
    fi
  done
  return 1
}

# Stores the method in COMPRESSION. Empty: the clone is not compressed.
choose_compression() {
  local choice=${PROXPANEL_COMPRESS:-auto}
  local -a wanted
  COMPRESSION=''
  if [[ $choice == auto ]]; then choice=$(methods_for_link); fi
  if [[ -z $choice || $choice == off ]]; then return 0; fi
  read -r -a wanted <<<"$choice"
  if ! COMPRESSION=$(common_method "${wanted[@]}"); then
    warn "The clone is not compressed: that needs a PostgreSQL built with ${choice// / or } on both servers."
  fi
}
