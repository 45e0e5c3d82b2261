/** docs/rules.md: every rule, with what it does in either profile. */
import { CHANGE_RULES } from "../../stacks/lastUp/rules/table.ts";
import { IN_CLUSTER_RULES } from "../../stacks/settings/rules/inCluster.ts";
import { READING_PROBLEMS, RULES_BY_SUBJECT, type Rule } from "../../stacks/settings/rules/index.ts";
import { MADE, table } from "./table.ts";

const TITLES = ["rule", "demands", "development", "production", "can be overridden"];

const rows = (rules: readonly Omit<Rule, "check">[]): string[][] =>
  rules.map(({ id, summary, severity: { development, production }, overridable }) => [
    `\`${id}\``,
    summary,
    development,
    production,
    overridable ? "yes" : "no",
  ]);

export function rulesPage(): string {
  const bySubject = Object.entries(RULES_BY_SUBJECT).flatMap(([subject, rules]) => [
    [`**${subject}**`, "", "", "", ""],
    ...rows(rules),
  ]);
  const others = [
    ...Object.entries(READING_PROBLEMS).map(([id, summary]) => [`\`${id}\``, summary]),
    ...IN_CLUSTER_RULES.map(({ id, summary }) => [`\`${id}\``, `${summary} A Job checks this; it can be overridden.`]),
  ];
  return `# Rules\n\n${MADE}\n
You needn't read this list: \`npm run config -- check <stack>\` and the preview explain each rule that a stack breaks, with a remedy, before
anything is touched. To override one, name it with a reason and, for a change rule, the day on which the override ends:\n
\`\`\`yaml
kafka-platform:allowUnsafe: [{ rule: listener-port-changed, reason: nothing connects to this cluster yet, until: 2027-01-31 }]
\`\`\`\n
## Change rules\n
These compare with the settings of the last \`up\`, and of an interrupted one for what all nodes must have in common.\n
${table(TITLES, rows(CHANGE_RULES))}\n
## Rules of a stack file\n
${table(TITLES, bySubject)}\n
## Errors in reading a file, and the preflight\n
${table(["name", "demands"], others)}\n`;
}
