/**
 * Describes the rules that are in no rule table, because the code that detects the problem also writes its message.
 * None of them can be overridden. test/unit/project/rulesPage.test.ts fails if the source reports a rule that is missing.
 */
import type { ProblemSeverity } from "../../components/shared/settings/problem.ts";

export interface StandaloneRule {
  readonly id: string;
  readonly severity: ProblemSeverity;
  readonly summary: string;
}

const error = (id: string, summary: string): StandaloneRule => ({ id, severity: "error", summary });
const warning = (id: string, summary: string): StandaloneRule => ({ id, severity: "warning", summary });

/** The rules of stacks/state/ and stacks/ownership/, which look at the objects and volumes that already exist. */
export const EXISTING_OBJECT_RULES = [
  error(
    "wrong-cluster",
    "A stack must not be deployed, refreshed or destroyed where another Kafka or its volumes are in the stack's place.",
  ),
  error(
    "stack-not-in-cluster",
    "For `destroy` and `refresh`, the cluster must contain the stack's objects, unless you pass `--cluster-is-gone`. `up --refresh` and `backup recover` must not leave a cluster that may still run the brokers. Other deployments only warn.",
  ),
  error(
    "cluster-not-identified",
    "For `destroy`, `refresh` and `up --refresh`, the API server must answer the query for the stack's objects. Other deployments only warn.",
  ),
  error(
    "made-by-others",
    "A stack must not take over an object that somebody else created, or delete a namespace that another platform uses. Taking over an empty namespace causes only a warning.",
  ),
  warning(
    "owners-not-seen",
    "The preview should be able to query the API server. Otherwise it cannot check whether new objects already belong to somebody else.",
  ),
  error(
    "platform-runs-already",
    "A stack's first deployment must not use a namespace that already contains a platform, because it would interfere with that platform.",
  ),
  warning(
    "team-served-twice",
    "If two platforms share a namespace, only one of them should accept a team's requests. Otherwise both apply each request.",
  ),
  error("cluster-id-changed", "The cluster id must not change, because the volumes are formatted with it."),
  error(
    "quorum-of-volumes",
    "If a new stack reuses existing volumes, `coordination.quorum` must be the kind of quorum that they were created for. Otherwise no voters are found.",
  ),
  error(
    "pools-of-volumes",
    "If a new stack reuses existing volumes, each pool that had brokers must keep its name, its `firstId` and its brokers.",
  ),
  error(
    "certificate-secrets-not-seen",
    "A deployment that gives a user its first certificate, or adds the clients' CA, must be able to list the namespace's Secrets. A preview only warns.",
  ),
  warning(
    "client-ca-keys-left",
    "After you remove the last listener with `clientCa: platform`, you should delete the Secrets with the unused private keys.",
  ),
  warning(
    "volumes-of-before",
    "If the namespace contains volumes of an unknown cluster, you should set `coordination.clusterId` to their id, because Kafka nodes reject the volumes of another cluster.",
  ),
  warning(
    "voters-without-volumes",
    "If a new stack reuses existing volumes, a majority of the voters should still have their volumes. Otherwise the quorum elects no leader, or a leader without metadata.",
  ),
  warning(
    "brokers-without-volumes",
    "If a new stack reuses existing volumes, it should have the same pools as before. Otherwise some brokers start empty while the records on other volumes stay unused.",
  ),
  warning(
    "volumes-not-seen",
    "The preview should be able to list the volumes in the namespace, because existing volumes work only with their original cluster id and passwords.",
  ),
];

/** The rules that protect the review of a plan. */
export const APPROVAL_RULES = [
  error(
    "data-loss-unapproved",
    "If a stack is `unattended`, each loss of data in the plan must have a new entry in `allowDataLoss`.",
  ),
  warning(
    "data-loss-approval-unused",
    "A new entry of `allowDataLoss` should match a loss of the same deployment, because it cannot approve a later loss.",
  ),
  error(
    "paused",
    "An `unattended` stack must not be deployed while it is paused, unless you pass `--while-paused`. Previews and other stacks only get a warning.",
  ),
  error(
    "restart-outside-window",
    "A restart that [cannot be held](restarts.md#what-is-refused) must be deployed in a maintenance window or with `--now`.",
  ),
  warning(
    "pending-change-deployed",
    "If a setting was waiting for a maintenance window but needs no restart, you should check that it may take effect before the window.",
  ),
  error(
    "allow-unsafe-ends-before-window",
    "If a change waits for a maintenance window, the overrides that it needs must last until that window opens.",
  ),
  error(
    "changed-meanwhile",
    "The stack's state and settings must not change between the preview and the deployment, and the deployment must not find a restart or a manual change that the plan did not list.",
  ),
  error(
    "topic-differs",
    "If a preview can read Kafka, no topic may differ from the stack file in a way that makes the reconcile Job fail, for example by having more partitions.",
  ),
  error(
    "unreviewed-access",
    "An unreviewed stack file must not change which cluster, keys or files a preview can access, because that preview runs with somebody else's credentials.",
  ),
];

/** The rules of stacks/embedding/. */
export const EMBEDDING_RULES = [
  error(
    "setting-is-secret",
    "A setting must not be a Pulumi secret, because settings end up in ConfigMaps and outputs.",
  ),
  error(
    "setting-not-known",
    "Every setting must be known during the preview, because the rules check the settings before anything changes.",
  ),
  error(
    "options-disagree",
    "The settings must not contradict the platform's resource options, such as `protect` or the Kubernetes and AWS providers.",
  ),
  error("platform-name", "A platform's name must not contain `::`, because that separates the elements of a URN."),
  error("platform-twice", "Each platform in a program must have a different name."),
  error(
    "platforms-collide",
    "Two platforms in one program must not create the same object, such as a namespace, in the same cluster.",
  ),
  error(
    "platform-moved",
    "A running platform must keep its name and its parent. Otherwise Pulumi would delete the platform and create a new one.",
  ),
];

/** The rules of components/teams/job/, which checks the requests that teams submit in the cluster. */
export const SUBMITTED_REQUEST_RULES = [
  error("team-item-twice", "A topic or user must be declared in only one of a team's requests."),
  error(
    "topic-shrinks",
    "A request must not lower a topic's number of partitions, because Kafka cannot remove partitions.",
  ),
  error("topic-loses-records", "A request must not change an existing topic in a way that would lose its records."),
  error("refused-by-brokers", "A request must contain only values that the brokers accept."),
  warning(
    "topic-keeps-records",
    "A request should specify the retention that its topic has in Kafka. A higher retention is kept until the team lowers it.",
  ),
];
