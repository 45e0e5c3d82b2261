/** Renders docs/rules.md, which lists every rule that can appear in a message. */

import { formatProblems, type ProblemSeverity, SettingsError } from "../../components/shared/settings/problem.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { inStackFile } from "../../stacks/settings/files/problemFile.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { CLUSTER_RULES, IN_CLUSTER_RULES, MANUAL_CHANGE_RULES } from "../../stacks/settings/rules/inCluster.ts";
import { PARSE_PROBLEM_SUMMARIES, RULES_BY_SUBJECT, type SettingsRule } from "../../stacks/settings/rules/index.ts";
import { flattenAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../stacks/state/rules/check.ts";
import { CHANGE_RULES_BY_SUBJECT } from "../../stacks/state/rules/table.ts";
import { SUBJECT_INTRODUCTIONS } from "./ruleIntroductions.ts";
import { APPROVAL_RULES, EMBEDDING_RULES, EXISTING_OBJECT_RULES, SUBMITTED_REQUEST_RULES } from "./standaloneRules.ts";
import { GENERATED_PAGE_NOTICE, renderMarkdownTable } from "./table.ts";

interface ListedRule {
  readonly id: string;
  readonly summary: string;
}

interface RuleWithSeverity extends ListedRule {
  readonly severity: ProblemSeverity | SettingsRule["severity"];
  readonly overridable?: boolean;
}

type RulesBySubject = Readonly<Record<string, readonly RuleWithSeverity[]>>;

function describeSeverity(severity: RuleWithSeverity["severity"]): string {
  if (typeof severity === "string") return severity;
  const { development, production } = severity;
  if (development === production) return production;
  return development === "off"
    ? `${production} in production only`
    : `${production} in production, otherwise ${development}`;
}

const renderRulesTable = (rules: readonly RuleWithSeverity[]): string =>
  renderMarkdownTable(
    ["Rule", "Requirement", "Severity", "Can be overridden"],
    rules.map(({ id, summary, severity, overridable = false }) => [
      `\`${id}\``,
      summary,
      describeSeverity(severity),
      overridable ? "yes" : "no",
    ]),
  );

/** Renders rules whose severity is decided by the code that reports them. */
const renderRequirementsTable = (rules: readonly ListedRule[]): string =>
  renderMarkdownTable(
    ["Rule", "Requirement"],
    rules.map(({ id, summary }) => [`\`${id}\``, summary]),
  );

/** Renders a list of links to the subjects, followed by a subsection for each subject. */
function renderSubjects(rulesBySubject: RulesBySubject): string {
  const subjects = Object.entries(rulesBySubject).toSorted(([a], [b]) => a.localeCompare(b, "en"));
  const links = subjects.map(([subject]) => `- [${subject}](#${subject.toLowerCase().replaceAll(" ", "-")})`);
  const sections = subjects.flatMap(([subject, rules]) => [
    `### ${subject}`,
    SUBJECT_INTRODUCTIONS[subject] ?? `These rules check the settings of the component "${subject}".`,
    renderRulesTable(rules),
  ]);
  return [links.join("\n"), ...sections].join("\n\n");
}

/** Runs the rules on a real change, so that the page shows what a user would see. */
function renderExampleError(): string {
  const today = "2027-01-30";
  const load = (replicas: number) => {
    const stack = {
      kafka: { replicas },
      controllers: { replicas: 1 },
      topics: { items: { orders: { partitions: 6 } } },
    };
    return loadSettings(stack, { today }).settings;
  };
  try {
    enforceChangeRules(flattenAppliedSettings(load(1)), load(3), [], today);
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    const locate = inStackFile({ stack: "shop", file: "Pulumi.shop.yaml", project: "kafka-platform" });
    return formatProblems(error.problems.map(locate), { width: 120 });
  }
  throw new Error("The example change in docs/rules.md is no longer refused. Choose another example.");
}

export function renderRulesPage(): string {
  const parseRules = Object.entries(PARSE_PROBLEM_SUMMARIES).map(([id, summary]) => ({ id, summary }));
  const isAboutTeams = ({ id }: ListedRule): boolean => /^(?:team|request)-/.test(id);
  return `# Rules

${GENERATED_PAGE_NOTICE}

A rule is a check that runs before a deployment changes anything. Rules find mistakes in your [stack file](glossary.md#stack-file), and
changes that would lose data or cut off clients. Use this page to look up a rule that a message mentions, or to learn how to override it.

For example, the following error appears if you scale a stack from one broker to three, because that also raises the default replication factor.
The rule's name is in square brackets, followed by the setting that breaks the rule:

\`\`\`text
${renderExampleError()}
\`\`\`

\`${commandLine("check <stack>")}\` needs no cluster, and checks only the stack file and the teams' files. \`preview\` and \`up\` also check the
change and the cluster.

| Section | What the rules check |
|---|---|
| [Stack file rules](#stack-file-rules) | Whether the settings can work together |
| [Change rules](#change-rules) | Whether it is safe to go from the previous deployment to the new settings |
| [Cluster checks](#cluster-checks) | Whether the Kubernetes cluster can run the stack |
| [Existing objects and volumes](#existing-objects-and-volumes) | Whether the stack may take over objects that already exist |
| [Manual changes](#manual-changes) | Whether somebody has edited the stack's Kubernetes objects |
| [The preflight check](#the-preflight-check) | Whether Kafka is healthy enough for a rolling restart |
| [Approved plans](#approved-plans) | Whether a deployment does only what was reviewed |
| [Platforms in your own program](#platforms-in-your-own-program) | Whether your Pulumi program uses the platform correctly |
| [Syntax and overrides](#syntax-and-overrides) | Whether the stack file can be read, and its overrides are valid |
| [Team files and requests](#team-files-and-requests) | Whether a team may have the topics and users that it declares |

## Errors and warnings

An error stops the deployment, and a warning does not. On this page, "in production" means in a stack with the [profile](glossary.md#profile)
\`production\`, where some rules are stricter. The tables show the highest severity of each rule. A rule that is listed as an error may report
only a warning if the problem is less certain or less serious.

A running stack may already break a stack file rule, for example because a newer release of kafka-platform has added that rule. In that case the
error usually becomes a warning, so that you can still deploy other changes.

## Override a rule

If you understand the risk, you can override many rules with the setting \`allowUnsafe\`. An override applies to every problem that its rule finds
in the stack. It turns the rule's errors into warnings, and hides any problem that was only a warning.

1. Run \`${commandLine("preview <stack>")}\`. If an error can be overridden, the output includes a value for \`allowUnsafe\`.
2. Paste that value into the stack file, and replace the reason with your own. The value includes the overrides that you already have, so
   replace the whole setting.

   \`\`\`yaml
   kafka-platform:allowUnsafe:
     - rule: replication-factor-changed
       reason: orders must survive the loss of a broker
       until: 2027-01-31
   \`\`\`

3. Run \`${commandLine("up <stack>")}\`. The error now appears as a warning, together with your reason.
4. If the override has an \`until\` date, remove the override after the deployment. An expired override causes a warning, and its rule
   applies again.

\`until\` is the last day, in UTC, on which the override applies. It is required for change rules, for \`preflight\` and for
\`log-level-outside-kafka\`, and optional for all other rules.

## Stack file rules

These rules check the settings in your stack file, after the defaults and the preset have been applied.

${renderSubjects(RULES_BY_SUBJECT)}

## Change rules

Change rules compare the stack file with the previous deployment. If a deployment was interrupted, some Kafka nodes may already run with its
settings. Any setting that must be the same on all Kafka nodes is therefore also compared with the interrupted deployment.

${renderSubjects(CHANGE_RULES_BY_SUBJECT)}

## Cluster checks

The preview [asks the Kubernetes API server](plans.md#cluster-checks) whether the cluster can run the objects that the deployment adds.
If the platform runs [inside your own Pulumi program](package.md), most of these errors are only warnings, because your program may create the
missing objects itself.

${renderRulesTable(CLUSTER_RULES)}

## Existing objects and volumes

These rules protect objects that belong to somebody else, and volumes that a destroyed stack has left behind. See
[Lost passwords, Secrets and state](runbooks/lost-secrets.md) and [Uninstall](runbooks/uninstall.md) for the procedures that reuse them.

${renderRulesTable(EXISTING_OBJECT_RULES)}

## Manual changes

The preview compares the running Kubernetes objects with the stack file, and warns you about manual changes that the deployment will overwrite.

${renderRulesTable(MANUAL_CHANGE_RULES)}

## The preflight check

The [preflight Job](glossary.md#preflight-job) checks this rule inside the cluster, after the deployment has started but before any Kafka node
changes. If the rule is broken, see [Troubleshooting](runbooks/troubleshooting.md#the-preflight-job-refuses-a-deployment).

${renderRulesTable(IN_CLUSTER_RULES.map((rule) => ({ ...rule, severity: "error" })))}

## Approved plans

These rules apply when a plan is reviewed before it is [deployed](deploying.md).

${renderRulesTable(APPROVAL_RULES)}

## Platforms in your own program

These rules apply if you create the platform [in your own Pulumi program](package.md).

${renderRulesTable(EMBEDDING_RULES)}

## Syntax and overrides

These problems are found while the stack file is read. You cannot override them.

${renderRequirementsTable(parseRules.filter((rule) => !isAboutTeams(rule)))}

## Team files and requests

These rules check the topics and users that [teams](teams.md) declare, either in a team file or in a request. You cannot override them. Several
stack file rules, such as \`topic-name-invalid\`, apply to teams as well.

${renderRequirementsTable([...parseRules.filter(isAboutTeams), ...SUBMITTED_REQUEST_RULES])}
`;
}
