# shellcheck shell=sh
## The JVM passes over an archive that is another one's, but takes a missing one for none at all, not even its own.

# Halves the time of a start. One that is named in the JVM's own options wins.
case "$*" in
  *SharedArchiveFile*) ;;
  *) [ ! -r '__CLASS_ARCHIVE__' ] || export KAFKA_OPTS='-XX:SharedArchiveFile=__CLASS_ARCHIVE__' ;;
esac
