/**
 * Refuses a preview or a deployment that would change another stack's Kafka. It runs before any resource is registered,
 * so a refusal leaves no record in the state. deploy/engine/clusterGuard.ts covers the operations that run no program.
 */
import type { Settings } from "../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { isUnitTest } from "../../components/shared/testing/pulumiMocks.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { identitySecretName } from "../state/identity.ts";
import { type PlatformLocation, readStackState, type StackState } from "../state/read.ts";
import { extractFootprint, type Footprint } from "./footprint.ts";
import { isOfOtherEnvironment, type Occupant, type Occupants } from "./occupants.ts";
import { CONTEXT_PATH, describeOwnKafka, wrongClusterError } from "./problems.ts";
import { findSharedTeamWarnings } from "./requestServers.ts";
import { describeOccupant, isClaimOfAny, judgeCluster } from "./verdict.ts";

/** Resolves to undefined if there is no cluster, for example because the provider only writes files. */
export type OccupantLookup = (settings: Settings, footprint: Footprint) => Promise<Occupants | undefined>;

const ADOPT_EXISTING_ENV = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
const SELECT_CLUSTER = `set ${CONTEXT_PATH} to the stack's context, which \`kubectl config get-contexts\` lists`;

/**
 * @param hasVolumes whether the API server has just listed a platform's volumes in the namespace
 * @returns a warning if the cluster could not be identified, has nothing of a deployed stack, or serves a team twice
 * @throws SettingsError if another Kafka is in the platform's place
 */
export async function assertOwnCluster(
  state: StackState,
  location: PlatformLocation,
  settings: Settings,
  findOccupants: OccupantLookup,
  hasVolumes: boolean,
): Promise<SettingsProblem[]> {
  // The state of a stack without outputs is read without its resources, but an unfinished first deployment has some.
  const hasResources = Object.keys(state.resources).length > 0 || isUnitTest();
  const stored = extractFootprint(hasResources ? state : await readStackState(false), location);
  const { namespace = settings.namespace.name, identitySecret = identitySecretName(settings.names.brokers) } = stored;
  const isNew = !stored.isEstablished && stored.objects.length === 0;
  // The namespace may still change while the first deployment is unfinished.
  if (isNew || namespace !== settings.namespace.name) await assertNamespaceIsFree(settings, findOccupants, hasVolumes);
  if (isNew) return [];

  const footprint = { ...stored, namespace, identitySecret };
  let occupants: Occupants | undefined;
  try {
    occupants = await findOccupants(settings, footprint);
  } catch (error) {
    return [notIdentifiedWarning(getErrorMessage(error))];
  }
  const verdict = occupants && judgeCluster(footprint, occupants);
  if (verdict?.kind === "foreign")
    throw new SettingsError([wrongClusterError(footprint, verdict.evidence, SELECT_CLUSTER)], "with the change");
  if (verdict?.kind === "absent" && footprint.objects.length > 0) return [absentWarning(footprint)];
  return findSharedTeamWarnings(settings, occupants?.requestServers ?? []);
}

/** A second platform in a namespace would overwrite the first, or share its labels, Services and team requests. */
async function assertNamespaceIsFree(
  settings: Settings,
  findOccupants: OccupantLookup,
  hasVolumes: boolean,
): Promise<void> {
  if (process.env[ADOPT_EXISTING_ENV] === "true") return;
  const namespace = settings.namespace.name;
  const nothing = {
    namespace,
    clusterIds: [],
    isEstablished: false,
    environments: [],
    identitySecret: undefined,
    objects: [],
  };
  const occupants = await findOccupants(settings, nothing).catch((error: unknown) => {
    // Either there are no volumes, so no broker can be running, or the volume lookup failed too and has already warned.
    if (!hasVolumes) return undefined;
    throw new Error(
      `Namespace ${namespace} has volumes of a platform, and its StatefulSets could not be listed to check whether that platform still runs: ${getErrorMessage(error)}. Check your permissions, and run the command again.`,
      { cause: error },
    );
  });
  const problem = occupants && findFirstDeploymentProblem(settings, occupants);
  if (problem) throw new SettingsError([problem]);
}

function findFirstDeploymentProblem(settings: Settings, occupants: Occupants): SettingsProblem | undefined {
  const { statefulSets, services = [], claims = [] } = occupants;
  const { names, namespace } = settings;
  const brokerSets = listBrokerSets(settings).map(({ statefulSet }) => statefulSet);
  const ownSets = [names.brokers, ...brokerSets, names.controllers, names.zookeeper];
  const isOfOtherStack = (occupant: Occupant): boolean => isOfOtherEnvironment([settings.environment], occupant);

  // Controllers or ZooKeeper members without brokers may be what an interrupted `destroy` of this stack has left.
  const running = statefulSets.filter(
    (set) => set.isNodeSet && (![names.controllers, names.zookeeper].includes(set.name) || isOfOtherStack(set)),
  );
  const set = running.find(({ name }) => brokerSets.includes(name)) ?? running[0];
  if (set) return occupiedError(settings, `StatefulSet ${set.name} runs a Kafka`, brokerSets.includes(set.name));
  const service = services.find(isOfOtherStack);
  if (service) return occupiedError(settings, `${describeOccupant("Service", service)} belongs to a Kafka`, true);

  const [claim] = claims;
  if (!namespace.create || !claim || claims.some((one) => isClaimOfAny(ownSets, one) && !isOfOtherStack(one)))
    return undefined;
  return {
    rule: "wrong-cluster",
    severity: "error",
    message: `Namespace ${namespace.name} contains another stack's volumes, which \`destroy\` of this stack would delete.`,
    path: CONTEXT_PATH,
    found: describeOccupant("PersistentVolumeClaim", claim),
    expected: `no volumes, or those of StatefulSet ${brokerSets.join(", ")} of environment ${settings.environment}`,
    remedy: `${SELECT_CLUSTER}; if the cluster and the namespace are correct, set namespace.create=false`,
  };
}

function occupiedError({ namespace }: Settings, evidence: string, mayBeOwn: boolean): SettingsProblem {
  const otherPlace = `for another cluster, set ${CONTEXT_PATH}; for a second platform, choose another namespace.name`;
  return {
    rule: "platform-runs-already",
    severity: "error",
    message: `This is the stack's first deployment, but namespace ${namespace.name} already contains a platform.`,
    path: "namespace.name",
    found: `${namespace.name}, where ${evidence} that this stack's state doesn't know`,
    expected: "a namespace without a platform",
    remedy: mayBeOwn
      ? `use the backend and stack that have its state; ${otherPlace}; if the state is lost, see "The state is gone" in docs/runbooks/lost-secrets.md`
      : otherPlace,
  };
}

/** Whether a warning of {@link assertOwnCluster} means that the selected cluster may not be the stack's own. */
export const doubtsCluster = ({ rule }: SettingsProblem): boolean =>
  rule === "cluster-not-identified" || rule === "stack-not-in-cluster";

const notIdentifiedWarning = (reason: string): SettingsProblem => ({
  rule: "cluster-not-identified",
  severity: "warning",
  message: `The preview could not check that this is the stack's cluster (${reason}), so the deployment overwrites no field that somebody else has set.`,
  path: CONTEXT_PATH,
  found: `no way to identify the cluster (${reason})`,
  expected: "an answer from the API server",
  remedy: "check the kubeconfig and its context",
});

const absentWarning = (footprint: Footprint): SettingsProblem => ({
  rule: "stack-not-in-cluster",
  severity: "warning",
  message:
    "The selected Kubernetes cluster contains none of this stack's objects. A deployment with --refresh creates them here, and the state forgets the previous cluster.",
  path: CONTEXT_PATH,
  found: "none of the stack's objects",
  expected: describeOwnKafka(footprint),
  remedy: `unless you are rebuilding a lost platform, ${SELECT_CLUSTER}`,
});
