/**
 * Implements `kafka-platform completion`. The scripts only ask the program for candidates, so they stay valid across
 * releases. They fall back to npx if `kafka-platform` is an alias, and `--no` stops npx from downloading anything.
 */

const SCRIPTS = {
  bash: `_kafka_platform() {
  local IFS=$'\\n' program=(kafka-platform)
  type -P kafka-platform >/dev/null || program=(npx --no kafka-platform)
  COMPREPLY=($("\${program[@]}" __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
}
complete -o default -F _kafka_platform kafka-platform`,
  zsh: `_kafka_platform() {
  local -a program=(kafka-platform) found
  whence -p kafka-platform >/dev/null || program=(npx --no kafka-platform)
  found=(\${(f)"$("\${program[@]}" __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( \${#found} )); then compadd -a found; else _files; fi
}
whence compdef >/dev/null || { autoload -Uz compinit && compinit }
compdef _kafka_platform kafka-platform`,
  fish: `function __kafka_platform_complete
  set -l program kafka-platform
  command -q kafka-platform; or set program npx --no kafka-platform
  set -l current (commandline -ct)
  set -l found (command $program __complete (commandline -opc)[2..] "$current" 2>/dev/null)
  if set -q found[1]; printf '%s\\n' $found; else; __fish_complete_path "$current"; end
end
complete -c kafka-platform -f -a '(__kafka_platform_complete)'`,
};

export function printCompletionScript({ shell }: { readonly shell: keyof typeof SCRIPTS }): void {
  console.log(SCRIPTS[shell]);
}
