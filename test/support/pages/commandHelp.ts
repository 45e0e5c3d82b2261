/** `node commandHelp.ts <file>…`: the help of commands and of all their verbs as JSON, by file. None of them does anything. */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Command } from "commander";

type Help = Readonly<Record<string, string>>;

function helpOf(command: Command): Help {
  const all = [["", command] as const, ...command.commands.map((one) => [one.name(), one] as const)];
  return Object.fromEntries(all.map(([verb, one]) => [verb, one.helpInformation()]));
}

const helps: Record<string, Help> = {};
for (const file of process.argv.slice(2)) {
  helps[file] = await new Promise<Help>((told, failed) => {
    Command.prototype.parse = function () {
      told(helpOf(this));
      throw new Error("a command goes no further than this");
    };
    Command.prototype.parseAsync = function () {
      told(helpOf(this));
      return new Promise(() => undefined);
    };
    import(pathToFileURL(resolve(file)).href).catch(failed);
  });
}
process.stdout.write(JSON.stringify(helps), () => process.exit(0));
