/**
 * Implements `kafka-platform completion`. Each script asks the installation that printed it for the candidates, through
 * absolute paths. It never searches PATH or the current folder, because pressing Tab must not run the code of whichever
 * project the shell is in.
 */
import { join } from "node:path";

const COMMAND_FILE = join(import.meta.dirname, "..", "..", "deploy", "command.mjs");

/** Escapes quotes and backslashes outside the quotes, because fish differs from the other shells inside them. */
const quote = (text: string): string => `'${text.replaceAll(/['\\]/g, "'\\$&'")}'`;

const ASK = `${quote(process.execPath)} ${quote(COMMAND_FILE)} __complete`;

const SCRIPTS = {
  bash: `_kafka_platform() {
  local IFS=$'\\n'
  COMPREPLY=($(${ASK} "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _kafka_platform kafka-platform`,
  // zsh expands an alias before it completes, so the function is registered for the file too.
  zsh: `_kafka_platform() {
  local -a found
  found=(\${(f)"$(${ASK} "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( \${#found} )); then compadd -a found; else _files; fi
}
whence compdef >/dev/null || { autoload -Uz compinit && compinit }
compdef _kafka_platform kafka-platform ${quote(COMMAND_FILE)}`,
  fish: `function __kafka_platform_complete
  set -l current (commandline -ct)
  set -l found (${ASK} (commandline -opc)[2..] "$current" 2>/dev/null)
  if set -q found[1]; printf '%s\\n' $found; else; __fish_complete_path "$current"; end
end
complete -c kafka-platform -f -a '(__kafka_platform_complete)'`,
};

export function printCompletionScript({ shell }: { readonly shell: keyof typeof SCRIPTS }): void {
  console.log(SCRIPTS[shell]);
}
