/** Renders docs/rules.md, which lists every rule with its severity in both profiles. */

import { CLUSTER_RULES, IN_CLUSTER_RULES } from "../../stacks/settings/rules/inCluster.ts";
import { PARSE_PROBLEM_SUMMARIES, RULES_BY_SUBJECT, type SettingsRule } from "../../stacks/settings/rules/index.ts";
import { CHANGE_RULES } from "../../stacks/state/rules/table.ts";
import { GENERATED_PAGE_NOTICE, renderMarkdownTable } from "./table.ts";

const TITLES = ["rule", "demands", "development", "production", "can be overridden"];

const rows = (rules: readonly Omit<SettingsRule, "check">[]): string[][] =>
  rules.map(({ id, summary, severity: { development, production }, overridable }) => [
    `\`${id}\``,
    summary,
    development,
    production,
    overridable ? "yes" : "no",
  ]);

export function renderRulesPage(): string {
  const bySubject = Object.entries(RULES_BY_SUBJECT).flatMap(([subject, rules]) => [
    [`**${subject}**`, "", "", "", ""],
    ...rows(rules),
  ]);
  const others = [
    ...Object.entries(PARSE_PROBLEM_SUMMARIES).map(([id, summary]) => [`\`${id}\``, summary]),
    ...IN_CLUSTER_RULES.map(({ id, summary }) => [`\`${id}\``, `${summary} A Job checks this; it can be overridden.`]),
  ];
  const clusterRows = CLUSTER_RULES.map(({ id, summary, severity }) => [`\`${id}\``, summary, severity]);
  return `# Rules\n\n${GENERATED_PAGE_NOTICE}\n
You needn't read this list: \`npm run config -- check <stack>\` and the preview explain each rule that a stack breaks, with a remedy, before
anything is touched. To override one, name it with a reason and, for a change rule, the day on which the override ends:\n
\`\`\`yaml
kafka-platform:allowUnsafe: [{ rule: listener-port-changed, reason: nothing connects to this cluster yet, until: 2027-01-31 }]
\`\`\`\n
## Change rules\n
These compare with the settings of the last \`up\`, and of an interrupted one for what all nodes must have in common.\n
${renderMarkdownTable(TITLES, rows(CHANGE_RULES))}\n
## Rules of a stack file\n
${renderMarkdownTable(TITLES, bySubject)}\n
## Checks of the cluster\n
The preview [asks the API server](install.md#checks-of-the-cluster) about what a deployment adds. Each of these rules can be overridden.\n
${renderMarkdownTable(["rule", "demands", "severity"], clusterRows)}\n
## Errors in reading a file, and the preflight\n
${renderMarkdownTable(["name", "demands"], others)}\n`;
}
