# shellcheck shell=bash
## Shellcheck does not see that keep_reading calls the function in its argument.
# shellcheck disable=SC2317
## Runs the command in its arguments, and turns everything that the command prints into JSON events on standard error: the
## messages of scripts, of the JVM itself and of libraries that bypass the logger.
##
## A logging library writes its finished events to a separate pipe, which `cat` copies to standard output. With a single
## pipe, a line from the JVM could land inside a long event, and bash would be too slow for the debug level.
##
## This shell stays process 1, because the container ends with that process, and the last lines explain a crash.
## Kubernetes rewrites two dollar signs in a command, so the script must not contain them. Any edit restarts the pods.
escape() {
  escaped=${1//\\/\\\\}
  escaped=${escaped//\"/\\\"}
  escaped=${escaped//$'\n'/\\n}
  escaped=${escaped//$'\r'/\\r}
  escaped=${escaped//$'\t'/\\t}
  escaped=${escaped//[[:cntrl:]]/\\ufffd}
}
## print_event <message> <the lines of its stack trace, each after a line break>
print_event() {
  local level=INFO fields now=${EPOCHREALTIME:-}
  if [[ $1 =~ $failure || $1 =~ $exception ]]; then level=ERROR; elif [[ $1 =~ $warning ]]; then level=WARN; fi
  escape "$1"
  fields="\"message\":\"$escaped\""
  [ -z "$2" ] || { escape "$1$2"; fields+=",\"error.stack_trace\":\"$escaped\""; }
  ## Before version 5, bash only knows whole seconds.
  [ -n "$now" ] || now=-1.000
  printf '{"@timestamp":"%(%FT%T)T.%.3sZ","log.level":"%s",%s,"log.logger":"%s","ecs.version":"__ECS_VERSION__"}\n' \
    "${now%.*}" "${now#*.}" "$level" "$fields" "$logger"
}
next_line() {
  IFS= read -r -n "$limit" line || [ -n "$line" ] || return
  [ "${#line}" -eq "$limit" ] || return 0
  ## Complete a character that the limit has cut, because JSON must be valid UTF-8.
  local byte
  for _ in 1 2 3; do
    case ${line: -3} in
      *[$'\xc0'-$'\xf7'] | *[$'\xe0'-$'\xf7']? | [$'\xf0'-$'\xf7']??) IFS= read -r -n 1 byte; line+=$byte ;;
    esac
  done
}
wrap_lines() {
  local -x LC_ALL=C TZ=UTC0
  local limit=32768 logger=console line message trace pending=''
  local failure='^(refused: |Error |Error: |Unrecognized |Terminating due to |# A fatal error)|(^| )(ERROR|FATAL|SEVERE)[ :]'
  local warning='(^|[ [])([Ww]arning|WARN|WARNING)[] :]'
  local exception='^(Exception in thread |([a-z][a-z0-9_]*\.)+[A-Za-z0-9_$]*(Exception|Error)(:|$))'
  local frame='^[[:blank:]]+(at |- |\.\.\. [0-9]|Suppressed: |Caused by: )|^Caused by: '
  ## java.util.logging prints the time and the class on a line before the message.
  local heading='^[A-Z][a-z]{2} [0-9]+, [0-9]{4} [0-9:]+[^0-9]+[AP]M ([A-Za-z0-9_.$]+)( [^ ]+)?$'
  while [ -n "$pending" ] || next_line; do
    message=$line trace='' pending=''
    if [[ $message =~ $heading ]]; then logger=${BASH_REMATCH[1]}; continue; fi
    ## A JVM prints a stack trace line by line, so wait a moment for the rest of it.
    while read -r -t 0 || { [[ -n $trace || $message =~ $exception ]] && sleep 0.2 && read -r -t 0; }; do
      next_line || break
      [[ ${#trace} -lt $limit && $line =~ $frame ]] || { pending=1; break; }
      trace+=$'\n'$line
    done
    [ -z "$message$trace" ] || print_event "$message" "$trace"
    logger=console
  done
}
## Runs the reader of a pipe, and replaces it if it dies, because the program would continue without a log. If the reader keeps
## failing, the pipe is closed, so that the program's writes fail instead of blocking it.
keep_reading() {
  ## A signal to all processes must not cut off the log of the shutdown.
  trap '' TERM INT HUP QUIT
  for _ in {1..10}; do ("$@") && break; done 2>/dev/null
}
trap 'exit 143' TERM
exec {events}> >(keep_reading cat)
copier=$!
exec > >(keep_reading wrap_lines >&2)
wrapper=$!
## The notices of this shell about its job do not belong in the log.
exec 2>/dev/null
export __PIPE_VARIABLE__=/dev/fd/$events
## With job control, the command gets its own process group, and does not ignore QUIT, which asks a JVM for a thread dump.
set -m
"$@" 2>&1 &
child=$!
set +m
## A JVM shuts down cleanly on all three signals, but the start scripts only handle TERM.
trap 'again=1; kill -TERM "$child"' TERM INT HUP
trap 'again=1; kill -QUIT "$child"' QUIT
exec >/dev/null {events}>&-
## A signal ends `wait` at once.
again=1
while [ -n "$again" ]; do
  again=''
  wait "$child"
  status=$?
done
## Processes that the command has left behind would keep the pipes open.
kill -KILL -- "-$child"
for _ in {1..250}; do
  kill -0 "$copier" || kill -0 "$wrapper" || break
  sleep 0.02
done
exit "$status"
