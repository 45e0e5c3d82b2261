/** Words each difference between Kafka and the stack file as one line, with a remedy. */
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { redactPropertyValue } from "../../../kafka/values/redaction.ts";
import { formatLimit, UNDECLARED_TOPICS } from "../losses.ts";
import type { ConfigChange } from "./configChange.ts";
import { formatReconcileAction } from "./format.ts";
import type { ReconcileAction } from "./plan.ts";
import type { UnapprovedLoss } from "./unapproved.ts";

type Value = string | number | null;

export function formatKafkaValue(key: string, value: Value): string {
  if (value === null) return "the default";
  const text = String(value);
  const isLimit = /\.ms$|retention\.bytes$/.test(key) && /^-?\d{1,15}$/.test(text) && Number(text) >= -1;
  return isLimit ? formatLimit({ [key]: text }, key) : redactPropertyValue(key, text);
}

const compare = (subject: string, key: string, found: Value, wanted: Value): string =>
  `${subject}: ${key}: Kafka has ${formatKafkaValue(key, found)}, the stack file says ${formatKafkaValue(key, wanted)}.`;

const kafkaTool = (command: string): string => `\`${commandLine(`exec <stack> -- ${command}`)}\``;

function formatConfigDifference(subject: string, entity: string, { key, from, to }: ConfigChange): string {
  const value = redactPropertyValue(key, to ?? "");
  const edit =
    to === null ? `--delete-config ${key}` : `--add-config '${key}=${value.includes(",") ? `[${value}]` : value}'`;
  return `${compare(subject, key, from, to)} To restore it, run ${kafkaTool(`kafka-configs.sh --alter ${entity} ${edit}`)}.`;
}

const RECONCILE_REMEDY = 'see "Run the reconcile Job again" in docs/topics.md.';

/** Describes an action that is refused, or that a check found necessary. */
export function formatDifferences(action: ReconcileAction): string[] {
  if (action.kind === "refuse") {
    const { topic, field, found, wanted, reason } = action;
    return [`${compare(topic, field, found, wanted)} ${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`];
  }
  if (action.kind === "alter" || action.kind === "configure") {
    const [subject, entity] =
      action.kind === "alter" ? [action.topic, `--topic ${action.topic}`] : ["brokers", "--broker-defaults"];
    return action.changes.map((change) => formatConfigDifference(subject, entity, change));
  }
  if (action.kind === "create")
    return [`${action.topic}: Kafka has no such topic, the stack file says present. To create it, ${RECONCILE_REMEDY}`];
  if (action.kind === "grow") {
    const { topic, from, to } = action;
    return [
      `${compare(topic, "partitions", from, to)} To add them, run ${kafkaTool(`kafka-topics.sh --alter --topic ${topic} --partitions ${to}`)}.`,
    ];
  }
  return [`${formatReconcileAction(action)}. To make this change, ${RECONCILE_REMEDY}`];
}

export function formatLossRemedy({ key, loss, endsCompaction }: UnapprovedLoss): string {
  const howToKeep = key === "state" ? "remove the topic's entry" : "declare Kafka's value";
  const override = endsCompaction ? ", allow the rule compaction-ended" : "";
  return `To keep the records, ${howToKeep}. To delete them, add ${JSON.stringify(loss)} to allowDataLoss${override} and deploy.`;
}

export function formatUnapprovedLoss(unapproved: UnapprovedLoss): string {
  const { topic, key, found, wanted } = unapproved;
  const difference =
    key === "state"
      ? `${topic}: Kafka has this topic, the stack file says absent.`
      : compare(topic === UNDECLARED_TOPICS ? "the brokers' default" : topic, key, found, wanted);
  return `${difference} It is left alone, because the plan did not list this loss of records. ${formatLossRemedy(unapproved)}`;
}
