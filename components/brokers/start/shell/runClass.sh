# shellcheck shell=sh
## Runs a class of Kafka some of whose arguments hold passwords. They go by a file that Java's launcher reads (`@argfile`) and that
## is gone afterwards: the arguments of a process can be read by whoever can list processes. The status is that of the class.
{
  arguments='__RENDERED__/arguments'
  (umask 077; {
    . ./formatArguments.sh
    . ./loginArguments.sh
  } > "$arguments")
  status=0
  '__RUN_CLASS__' "@$arguments" || status=$?
  rm -f "$arguments"
  (exit "$status")
}
