/** The commands that create a first stack. */
import { InvalidArgumentError, Option } from "commander";
import { PRESET_NAMES } from "../../components/shared/settings/presetNames.ts";
import type { CommandDefinition, CommandSection } from "../parser/definition.ts";
import { collectValues, countOption, JSON_OPTION, VERBOSE_OPTION } from "../parser/options.ts";

/** Applies Pulumi's rule for stack names. The name is also used in namespace names. */
function parseStackName(text: string): string {
  if (/^[a-z\d][\w.-]{0,99}$/i.test(text)) return text;
  throw new InvalidArgumentError(
    'Expected letters, digits, "-", "_" and ".", beginning with a letter or digit, such as shop.',
  );
}

const init: CommandDefinition = {
  name: "init",
  summary: "Create a stack file",
  details:
    "Outside a clone of the kafka-platform repository, `init` also creates a Pulumi project for the stack file, and GitHub workflows that preview and deploy it. " +
    "It never changes an existing file, and writes nothing in the folder of another Pulumi project.",
  stack: {
    description:
      "the new stack's name, which also selects the environment if it contains a word such as prod or staging",
    default: "dev",
    parse: parseStackName,
  },
  options: [
    new Option("--preset <name>", "the preset to start from (`none` has one topic, one user and TLS)")
      .choices(PRESET_NAMES)
      .default("none"),
    new Option("--environment <name>", "the environment (default: inferred from the stack's name)").choices([
      "dev",
      "staging",
      "prod",
    ]),
    new Option("--context <name>", "the kubeconfig context of the stack's cluster, to write into the stack file"),
    new Option(
      "--workflows",
      "add missing GitHub workflows to an existing project, and list those that differ from the current version",
    ),
    new Option("--no-workflows", "create the project without GitHub workflows"),
    new Option(
      "--gitops",
      "add the files with which the Pulumi Kubernetes Operator deploys every commit, for a new or an existing stack file",
    ).conflicts("context"),
    JSON_OPTION,
  ],
  examples: [
    "init shop",
    "init prod --preset amazon-api",
    "init shop --environment prod --context eks-prod",
    "init shop --workflows",
    "init prod --gitops",
  ],
  page: "stack-files.md",
  released: "withoutStackOperand",
  load: async () => (await import("../commands/init.ts")).runInit,
};

/** Commander would silently use the last value of a repeated option. */
const singleOption = (flags: string, description: string): Option =>
  new Option(flags, description).argParser((text, previous: string | undefined) => {
    if (previous !== undefined && previous !== text) throw new InvalidArgumentError("Expected this option only once.");
    return text;
  });

const importCommand: CommandDefinition = {
  name: "import",
  summary: "Create a stack file from another Kafka cluster",
  details:
    "`import` reads a running cluster, Strimzi's resources or the values of Bitnami's chart, and changes none of them. " +
    "The new stack file contains the topics, users, ACLs, quotas and sizes. Its first lines list everything that could not be imported.",
  stack: { description: "the new stack's name", default: "imported" },
  options: [
    singleOption("--brokers <list>", "the brokers to read, as host:port separated by commas (Kafka 2.8 or later)"),
    singleOption(
      "--client-config <file>",
      "a file with the client properties for those brokers, in the format of Kafka's tools",
    ),
    new Option(
      "--strimzi <path>",
      "a file or folder with Strimzi's custom resources, instead of --brokers (repeatable)",
    ).argParser(collectValues),
    singleOption("--cluster <name>", "the Kafka resource to read, if the files of --strimzi contain several"),
    new Option(
      "--bitnami <file>",
      "a values file of Bitnami's Kafka chart, instead of --brokers (repeatable; later files win)",
    ).argParser(collectValues),
    singleOption(
      "--chart-version <version>",
      "the version of that chart, such as 31.5.0 (default: inferred from the values)",
    ),
    new Option("--force", "replace an existing stack file"),
    JSON_OPTION,
  ],
  examples: [
    "import shop --brokers old-kafka:9092 --client-config client.properties",
    "import shop --strimzi manifests",
    "import shop --bitnami values.yaml --bitnami values-prod.yaml --chart-version 31.5.0",
  ],
  page: "import.md",
  released: "withoutStackOperand",
  load: async () => (await import("../commands/import.ts")).runImport,
};

const start: CommandDefinition = {
  name: "start",
  summary: "Deploy a stack to a local cluster",
  details:
    "`start` sets up Kubernetes and Pulumi on this machine, deploys the stack, and writes and reads a few records. " +
    "To run other commands against this stack afterwards, add --local to them.",
  stack: { default: "dev" },
  options: [
    new Option("--topic <name>", "the topic for the test records (default: a topic of the platform)"),
    countOption("--records <n>", "the number of test records").default(10),
    new Option("--kubeconfig <path>", "deploy to this cluster instead, and keep the state on this machine"),
    new Option("--context <name>", "the context of that kubeconfig (default: its current context)"),
    new Option("--allow-data-loss", "allow a change that deletes records"),
    VERBOSE_OPTION,
    JSON_OPTION,
  ],
  examples: ["start shop", "start shop --kubeconfig ~/.kube/config --context docker-desktop"],
  page: "local.md",
  released: "withoutStackOperand",
  load: async () => (await import("../commands/start.ts")).runStart,
};

export const GET_STARTED: CommandSection = { title: "Get started", commands: [init, importCommand, start] };
