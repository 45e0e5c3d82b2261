# shellcheck shell=sh
: "${reserve:?}" "${free:?}" "${least:?}"

# Made anew, or larger, only where there is plenty: the room is meant for records.
if [ "$free" -gt $((least * 8)) ]; then
  # Some file systems can only be written to.
  fallocate -l $((least * 1024)) "$reserve" 2>/dev/null || [ -s "$reserve" ] ||
    dd if=/dev/zero of="$reserve" bs=1024 count="$least" 2>/dev/null || rm -f "$reserve"
fi
