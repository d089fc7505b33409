# Closes the descriptors that the script has inherited from the backend. If one stays open, the backend's client, or the
# process that collects the log, never sees the end of its connection.
if (eval 'exec 10>&-') 2>/dev/null; then many='*'; else many='?'; fi
for fd in "/proc/$$/fd/"*; do
  fd=${fd##*/}
  # shellcheck disable=SC2254 # a pattern, not a word
  case $fd in [012]) ;; $many) eval "exec $fd>&-" ;; esac
done
