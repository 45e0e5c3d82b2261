/**
 * Extracts what a stack's state knows about each platform's place in a Kubernetes cluster. Unlike stacks/state/read.ts,
 * this also covers a first deployment that never finished and a partly destroyed stack, and needs no running program.
 */
import { CLUSTER_ID_COMPONENT, clusterIdResourceName } from "../../components/brokers/clusterIdObjects.ts";
import { isJsonObject } from "../../components/shared/settings/path.ts";
import {
  FINISHED_UPDATE_STASH_NAME,
  IDENTITY_RESOURCE_NAME,
  KUBERNETES_PROVIDER_NAME,
  PLATFORM_RESOURCE_TYPE,
  parseAppliedOutput,
  parseFinishedUpdateRecord,
  REUSED_VALUES_STASH_NAME,
} from "../state/formats.ts";
import { type PlatformLocation, resourceNamePrefix, type StackState } from "../state/read.ts";

export const CLUSTER_ID_KEY = clusterIdResourceName(CLUSTER_ID_COMPONENT);
export const ENVIRONMENT_LABEL = "kafka-platform/environment";

/** The kinds by which a cluster is recognised. A deployment creates them first, and `destroy` deletes them last. */
const TRACKED_KINDS = ["Namespace", "StatefulSet", "Service", "ConfigMap", "ServiceAccount", "Secret"] as const;
export type TrackedKind = (typeof TRACKED_KINDS)[number];

export interface StoredObject {
  readonly kind: TrackedKind;
  /** Is empty for a Namespace. */
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly urn: string;
  readonly environment: string | undefined;
}

export interface Footprint {
  readonly namespace: string | undefined;
  /**
   * The ids that the platform's Kafka cluster may have. They never come from a stored StatefulSet, because
   * `pulumi refresh` in the wrong cluster replaces that with another stack's.
   */
  readonly clusterIds: readonly string[];
  /** Whether a finished deployment has recorded the id. Otherwise `clusterIds` may lack the id of adopted volumes. */
  readonly isEstablished: boolean;
  /** The environments that the state records, in the applied settings or in labels. */
  readonly environments: readonly string[];
  readonly identitySecret: string | undefined;
  readonly objects: readonly StoredObject[];
}

/** The key with which Pulumi marks a secret value. */
const SECRET_SIGNATURE = "4dabf18193072939515e22adb298388d";

/** A secret has its value in `value` if the engine sent it, and in `plaintext` if `pulumi stack export` printed it. */
function revealSecret(value: unknown): unknown {
  if (!isJsonObject(value) || !(SECRET_SIGNATURE in value)) return value;
  return revealSecret(typeof value["plaintext"] === "string" ? JSON.parse(value["plaintext"]) : value["value"]);
}

/** Returns the non-empty string at a path in the state, any part of which may be secret. */
export function readStoredText(stored: unknown, ...[key, ...rest]: readonly string[]): string | undefined {
  const value = revealSecret(stored);
  if (key !== undefined) return isJsonObject(value) ? readStoredText(value[key], ...rest) : undefined;
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** Returns a provider's kubeconfig as a path or text. The provider also accepts an object, as EKS programs pass it. */
export function readStoredKubeconfig(provider: Readonly<Record<string, unknown>> | undefined): string | undefined {
  const kubeconfig = revealSecret(provider?.["kubeconfig"]);
  if (!isJsonObject(kubeconfig)) return readStoredText(kubeconfig);
  return JSON.stringify(kubeconfig, (_, value: unknown) => revealSecret(value));
}

const PROVIDER_URN = new RegExp(`^(.*)pulumi:providers:kubernetes::(?:(.+)-)?${KUBERNETES_PROVIDER_NAME}$`);

/** Finds the platforms by their Kubernetes providers, which stay in the state for as long as any object does. */
export function listPlatformProviders({ resources }: StackState): (PlatformLocation & { readonly urn: string })[] {
  return Object.keys(resources).flatMap((urn) => {
    const [, urnStart, name] = PROVIDER_URN.exec(urn) ?? [];
    return urnStart?.endsWith(name === undefined ? "::" : `${PLATFORM_RESOURCE_TYPE}$`)
      ? [{ name, urnStart, urn }]
      : [];
  });
}

function listStoredObjects(state: StackState, { name: platform, urnStart }: PlatformLocation): StoredObject[] {
  const prefix = resourceNamePrefix(platform);
  // The resources of a platform `main-eu` also begin with the prefix of a platform `main`.
  const longerPrefixes = listPlatformProviders(state)
    .filter((other) => other.urnStart === urnStart)
    .map(({ name }) => resourceNamePrefix(name))
    .filter((other) => other.length > prefix.length);
  return Object.entries(state.resources).flatMap(([urn, { outputs }]) => {
    const kind = TRACKED_KINDS.find((candidate) => urn.includes(`/v1:${candidate}::${prefix}`));
    if (kind === undefined || !urn.startsWith(`${urnStart}kafka:index:`)) return [];
    if (longerPrefixes.some((other) => urn.includes(`/v1:${kind}::${other}`))) return [];
    const [namespace = "", name, uid] = ["namespace", "name", "uid"].map((key) =>
      readStoredText(outputs, "metadata", key),
    );
    const environment = readStoredText(outputs, "metadata", "labels", ENVIRONMENT_LABEL);
    return name === undefined || uid === undefined ? [] : [{ kind, namespace, name, uid, urn, environment }];
  });
}

/** Matches the components that have objects only in the platform's own namespace. */
const CORE_COMPONENT = /kafka:index:(KafkaBrokers|KafkaControllers|KafkaSidecar|KafkaAgent|KafkaPlatformLogins)\$/;

export function extractFootprint(state: StackState, location: PlatformLocation): Footprint {
  const { name, urnStart } = location;
  const prefix = resourceNamePrefix(name);
  const outputsOf = (type: string, id: string): unknown =>
    state.resources[`${urnStart}${type}::${prefix}${id}`]?.outputs;
  const outputs = name === undefined ? state.outputs : state.resources[`${urnStart.slice(0, -1)}::${name}`]?.outputs;
  const reused = outputsOf("pulumi:index:Stash", REUSED_VALUES_STASH_NAME);
  const secret = outputsOf("kubernetes:core/v1:SecretPatch", IDENTITY_RESOURCE_NAME);
  const objects = listStoredObjects(state, location);
  // A program can export anything, including the outputs of a named platform.
  const exportedId = outputs?.["appliedShape"] === undefined ? undefined : readStoredText(outputs, "clusterId");
  const isOfNamedPlatform = Object.entries(state.resources).some(
    ([urn, resource]) => urn.includes(`${PLATFORM_RESOURCE_TYPE}::`) && resource.outputs?.["clusterId"] === exportedId,
  );
  const recordedId = name === undefined && isOfNamedPlatform ? undefined : exportedId;
  const finished = outputsOf("pulumi:index:Stash", FINISHED_UPDATE_STASH_NAME);
  const record = parseFinishedUpdateRecord(isJsonObject(finished) ? revealSecret(finished["input"]) : undefined);
  const appliedEnvironment = (record?.settings ?? parseAppliedOutput(outputs?.["appliedShape"]))?.["environment"];
  return {
    namespace:
      readStoredText(secret, "metadata", "namespace") ??
      objects.find(({ urn }) => CORE_COMPONENT.test(urn))?.namespace ??
      objects.find(({ kind, urn }) => kind === "Namespace" && urn.includes(`::${prefix}namespace`))?.name,
    clusterIds: [
      recordedId,
      readStoredText(reused, "input", CLUSTER_ID_KEY),
      readStoredText(outputsOf("kafka:index:KafkaClusterId$random:index/randomId:RandomId", CLUSTER_ID_KEY), "b64Url"),
    ].filter((id) => id !== undefined),
    isEstablished: recordedId !== undefined || (reused !== undefined && finished !== undefined),
    environments: [appliedEnvironment?.replaceAll('"', ""), ...objects.map(({ environment }) => environment)].filter(
      (environment) => environment !== undefined,
    ),
    identitySecret: readStoredText(secret, "metadata", "name"),
    objects,
  };
}
