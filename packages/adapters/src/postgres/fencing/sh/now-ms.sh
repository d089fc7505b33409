# This machine's boot clock in `now`.
now_ms() {
  read -r now rest </proc/uptime
  now=${now%.*}${now#*.}0
}
