cat > standby.signal && { sync standby.signal . || sync; }
