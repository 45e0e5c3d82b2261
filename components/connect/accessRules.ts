/** Rules that compare what a connector's config uses with the ACLs and the cluster that the connector has. */

import { type Acl, formatAcl } from "../../kafka/access/acl.ts";
import { usesSasl } from "../../kafka/security/modes.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { memoize } from "../shared/memoize.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { debeziumAcls, isStackAddress, routedInternalPrefixes } from "./config/debezium.ts";
import { connectorAcls, DEAD_LETTER_TOPIC_KEY, WORKER_TOPIC_PREFIX } from "./config/declared.ts";
import { OLDER_ICEBERG_SINK } from "./config/iceberg.ts";
import { listPatternMatches, matchesWholeName } from "./config/javaPatterns.ts";
import { isDebeziumSource, isMirrorConnector, isSink, TOPICS_REGEX_KEY } from "./config/role.ts";
import { deriveWrittenTopics } from "./config/sourceTopics.ts";
import { connectorKeyPath, connectorSettingPath, defineConnectorRule } from "./connectorRule.ts";
import type { DeclaredConnector } from "./settings.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

const presentTopics = memoize(({ items }: ConnectSettingsView["topics"]) =>
  items.filter(({ state }) => state === "present").map(({ name }) => name),
);
const presentTopicSet = memoize((topics: ConnectSettingsView["topics"]) => new Set(presentTopics(topics)));

/** Returns a function that tells whether ACLs allow an operation on a name. */
function indexGrants(
  acls: readonly Acl[],
  { operation, resource }: Pick<Acl, "operation" | "resource">,
): (name: string) => boolean {
  const grants = acls.filter((acl) => acl.resource === resource && [operation, "All"].includes(acl.operation));
  const namesOf = (pattern: Acl["pattern"]) => grants.filter((acl) => acl.pattern === pattern).map(({ name }) => name);
  const [literals, prefixes] = [new Set(namesOf("literal")), namesOf("prefixed")];
  return (name) => literals.has(name) || literals.has("*") || prefixes.some((prefix) => name.startsWith(prefix));
}

interface SourceAccess {
  readonly name: string;
  readonly connector: DeclaredConnector;
  readonly topics: ConnectSettingsView["topics"];
  readonly mayWrite: (topic: string) => boolean;
  readonly mayCreate: (topic: string) => boolean;
}

/** Why a source cannot write to a topic. `problem` continues the sentence "… will write to the topic, …". */
interface WriteProblem {
  readonly problem: string;
  readonly remedy: string;
}

function checkTopic(
  topic: string,
  { name, connector, topics, mayWrite, mayCreate }: SourceAccess,
): WriteProblem | undefined {
  const addToWrites = `add ${topic} to ${connectorSettingPath(name, "writes")}`;
  const problem = mayWrite(topic) ? "which is not declared" : "for which it has no ACL";
  if (presentTopicSet(topics).has(topic) || mayCreate(topic))
    return mayWrite(topic) ? undefined : { problem, remedy: addToWrites };
  const steps = [`declare ${topic} in topics.items`, ...(mayWrite(topic) ? [] : [addToWrites])];
  const spelling = isDebeziumSource(connector.class)
    ? "; if the database spells the table in another case, correct the list of tables"
    : "";
  return { problem, remedy: steps.join(", and ") + spelling };
}

/** If the names depend on the records, a user who declares some of them has chosen the topics that may occur. */
function checkPrefix(
  prefix: string,
  { name, connector, topics, mayWrite, mayCreate }: SourceAccess,
): WriteProblem | undefined {
  const matches = (topic: string): boolean => topic.startsWith(prefix);
  const canCreateSome = [prefix, ...(connector.prefixes ?? [])].some((start) => matches(start) && mayCreate(start));
  if (canCreateSome || presentTopics(topics).some((topic) => matches(topic) && mayWrite(topic))) return undefined;
  const declare = "declare these topics in topics.items";
  return mayWrite(prefix)
    ? { problem: "which no declared topic matches", remedy: declare }
    : {
        problem: "which writes does not cover",
        remedy: `${declare}, and add ${prefix} to ${connectorSettingPath(name, "prefixes")}`,
      };
}

function sourceFindings(name: string, connector: DeclaredConnector, stack: ConnectSettingsView): RuleFinding[] {
  const acls = connectorAcls(name, connector, stack);
  const mayWrite = indexGrants(acls, { operation: "Write", resource: "topic" });
  const mayCreate = indexGrants(acls, { operation: "Create", resource: "topic" });
  const readOnly = (connector.topics ?? []).filter((topic) => !mayWrite(topic));
  if (readOnly.length > 0)
    return [
      {
        message: `${name} is a source, but topics only allows it to read ${summarizeList(readOnly)}.`,
        path: connectorSettingPath(name, "topics"),
        found: summarizeList(readOnly),
        expected: "the topics of a source in writes",
        remedy: `list them in ${connectorSettingPath(name, "writes")}; keep topics only if the plugin reads that key, as Camel's sources do`,
      },
    ];
  const access = { name, connector, topics: stack.topics, mayWrite, mayCreate };
  const written = [
    ...deriveWrittenTopics(connector),
    ...routedInternalPrefixes(name, connector, stack).map((topic) => ({ ...topic, key: "transforms" })),
  ];
  const unique = new Map(written.map((topic) => [topic.isPrefix ? `${topic.name}*` : topic.name, topic]));
  return [...unique].flatMap(([found, { name: topic, isPrefix, key }]) => {
    const result = (isPrefix ? checkPrefix : checkTopic)(topic, access);
    if (result === undefined) return [];
    return {
      message: `${name} will write to ${found}, ${result.problem}, so its task would stop at the first such record.`,
      path: connectorKeyPath(name, key),
      found,
      expected: "a declared topic that the connector may write to",
      remedy: result.remedy,
    };
  });
}

/** Returns the topics that the workers' user can see. A pattern never includes the workers' own topics. */
const topicsForPatterns = memoize((stack: ConnectSettingsView): string[] => {
  const internal = Object.entries(stack.connect.connectors)
    .flatMap(([name, connector]) => debeziumAcls(name, connector, stack))
    .filter(({ resource, name }) => resource === "topic" && !name.startsWith(WORKER_TOPIC_PREFIX));
  return [...new Set([...presentTopics(stack.topics), ...internal.map(({ name }) => name)])];
});

/** A sink fails on a topic that another connector writes, and never learns that the other topics exist. */
function unreadableTopicFindings(
  name: string,
  connector: DeclaredConnector,
  stack: ConnectSettingsView,
): RuleFinding[] {
  const { config = {} } = connector;
  const pattern = config[TOPICS_REGEX_KEY]?.trim();
  if (pattern === undefined) return [];
  const mayRead = indexGrants(connectorAcls(name, connector, stack), { operation: "Read", resource: "topic" });
  const missing = topicsForPatterns(stack).filter(
    (topic) => !mayRead(topic) && topic !== config[DEAD_LETTER_TOPIC_KEY] && matchesWholeName(pattern, topic) === true,
  );
  const hasNoStart = listPatternMatches(pattern).some(({ name: start }) => start === "");
  const listsTopics = [connector.topics, connector.prefixes, connector.acls].some((list = []) => list.length > 0);
  if (missing.length === 0 && (!hasNoStart || listsTopics)) return [];
  const skipped = missing.length > 0 ? summarizeList(missing) : "the topics that match its pattern";
  return [
    {
      message: `${name} has no ACL for ${skipped}, so it would either fail or leave them out.`,
      path: connectorKeyPath(name, TOPICS_REGEX_KEY),
      found: pattern,
      expected: "a pattern that starts with the prefix of its topics",
      remedy: `start the pattern with the prefix of its topics, or list their prefixes in ${connectorSettingPath(name, "prefixes")}`,
    },
  ];
}

function olderIcebergFindings(name: string, connector: DeclaredConnector, stack: ConnectSettingsView): RuleFinding[] {
  if (connector.class !== OLDER_ICEBERG_SINK.className) return [];
  const { controlTopic, acls: needed, successor } = OLDER_ICEBERG_SINK;
  const acls = connectorAcls(name, connector, stack);
  const missing = needed.filter((acl) => !indexGrants(acls, acl)(acl.name));
  const entries = missing.map(
    ({ operation, resource, name: target, pattern }) =>
      `{ operations: [${operation}], resource: ${resource}, name: ${target}, pattern: ${pattern} }`,
  );
  const steps = [
    ...(presentTopics(stack.topics).includes(controlTopic) ? [] : [`declare ${controlTopic} in topics.items`]),
    ...(missing.length > 0 ? [`add ${entries.join(", ")} to ${connectorSettingPath(name, "acls")}`] : []),
  ];
  if (steps.length === 0) return [];
  return [
    {
      message: `The platform creates neither the control topic ${controlTopic} nor ACLs for this older Iceberg sink, so ${name} would commit no data.`,
      path: connectorSettingPath(name, "class"),
      found: connector.class,
      expected: `the topic ${controlTopic}, and the ACLs ${needed.map(formatAcl).join(", ")}`,
      remedy: `${steps.join(", and ")}; or use the class ${successor}`,
    },
  ];
}

/** Matches the addresses of the clients that plugins create for their own topics. */
const OWN_CLIENT_ADDRESS_KEY =
  /^(?:schema\.history\.internal|database\.history|signal|confluent\.topic|reporter|iceberg\.kafka)\.(?:.+\.)?bootstrap\.servers$/;

export const CONNECTOR_ACCESS_RULES: readonly ComponentRule<ConnectSettingsView>[] = [
  defineConnectorRule(
    "warning",
    {
      id: "connector-topic-not-allowed",
      summary:
        "A connector should have an ACL for each topic that follows from its config, such as its tables and its routing transforms.",
    },
    (name, connector, stack) => {
      if (!usesSasl(stack) || isMirrorConnector(connector.class)) return [];
      return isSink(connector)
        ? [...unreadableTopicFindings(name, connector, stack), ...olderIcebergFindings(name, connector, stack)]
        : sourceFindings(name, connector, stack);
    },
  ),
  defineConnectorRule(
    "warning",
    {
      id: "connector-uses-other-cluster",
      summary:
        "A connector should keep its own topics, such as its schema history, in this stack. Otherwise it cannot restart once the other cluster is gone.",
    },
    (name, { config = {} }, stack) =>
      Object.entries(config)
        .filter(
          ([key, value]) => OWN_CLIENT_ADDRESS_KEY.test(key) && !value.includes("${") && !isStackAddress(value, stack),
        )
        .map(([key, value]) => ({
          path: connectorKeyPath(name, key),
          found: `${value}, which is another Kafka cluster`,
          expected: "the brokers of this stack",
          remedy: /^(?:schema\.history|signal)\./.test(key)
            ? "copy the topic into this stack if the connector has run before, and then remove this key, so that the platform sets it"
            : `write the address of the Service ${stack.names.bootstrap}`,
        })),
  ),
];
