/** The commands that manage the local cluster. */
import { Argument, Option } from "commander";
import { CUT_TARGETS, HOST_NAMES } from "../../local/layout.ts";
import type { CommandDefinition, CommandGroup } from "../parser/definition.ts";
import { countOption, JSON_OPTION } from "../parser/options.ts";

const actions = () => import("../../local/commands.ts");
const COMMON = { page: "local.md", released: "always" } as const;

const hostCommand = (name: string, summary: string, load: CommandDefinition["load"]): CommandDefinition => ({
  ...COMMON,
  name,
  summary,
  arguments: [new Argument("<host>", "the name of the host").choices(HOST_NAMES)],
  examples: [`local host ${name} b`],
  load,
});

const host: CommandGroup = {
  name: "host",
  summary: "Break or repair a host that `local up --nodes 3` has added",
  commands: [
    hostCommand("kill", "Stop a host and its pods abruptly", async () => (await actions()).runHostKill),
    hostCommand(
      "start",
      "Start a killed host with its volumes, or add a spare host",
      async () => (await actions()).runHostStart,
    ),
    {
      ...hostCommand(
        "cut",
        "Drop a host's network traffic while its pods keep running",
        async () => (await actions()).runHostCut,
      ),
      options: [
        new Option("--from <target>", "what to cut the host off from: everything, the other hosts, or the API server")
          .choices(CUT_TARGETS)
          .default("all"),
      ],
    },
    hostCommand(
      "drain",
      "Evict a host's pods as their disruption budgets allow",
      async () => (await actions()).runHostDrain,
    ),
    hostCommand("heal", "Undo `cut` and `drain`", async () => (await actions()).runHostHeal),
  ],
};

const commands: readonly CommandDefinition[] = [
  {
    ...COMMON,
    name: "up",
    summary: "Start the local cluster and the Pulumi engine, without a stack",
    options: [
      new Option(
        "--nodes <count>",
        "use 3 to add the hosts a, b and c in three zones, or 1 to remove these hosts and their volumes",
      ).choices(["1", "3"]),
    ],
    examples: ["local up", "local up --nodes 3"],
    load: async () => (await actions()).runLocalUp,
  },
  {
    ...COMMON,
    name: "status",
    summary: "Show the local cluster's processes, Kubernetes nodes and pods",
    details: "The command exits with 1 unless the cluster is running.",
    options: [JSON_OPTION],
    examples: ["local status"],
    load: async () => (await actions()).runLocalStatus,
  },
  {
    ...COMMON,
    name: "down",
    summary: "Delete the local cluster with all its stacks and volumes",
    details: "The command does not ask for confirmation. It keeps the programs and images that were built.",
    examples: ["local down"],
    load: async () => (await actions()).runLocalDown,
  },
  {
    ...COMMON,
    name: "logs",
    summary: "List the log files, or show the end of a log",
    arguments: [new Argument("[component]", "a process of the cluster, such as kubelet")],
    options: [countOption("-n, --lines <count>", "the number of lines").default(40)],
    examples: ["local logs kubelet -n 100"],
    load: async () => (await actions()).runLocalLogs,
  },
  {
    ...COMMON,
    name: "env",
    summary: "Print the variables that point kubectl and pulumi to the local cluster",
    details: 'To set the variables in your shell, run `eval "$(npx kafka-platform local env)"`.',
    examples: ["local env"],
    load: async () => (await actions()).runLocalEnv,
  },
];

export const LOCAL: CommandGroup = {
  name: "local",
  summary: "Manage the local cluster",
  details: "The cluster's files are kept in your cache folder. Set KAFKA_PLATFORM_CACHE to choose another folder.",
  commands: [...commands, host],
};
