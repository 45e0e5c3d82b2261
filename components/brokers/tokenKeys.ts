/**
 * The parts of a Kafka pod that provide the keys for verifying tokens. The sidecar writes the keys to a volume that is
 * read-only for the server. Only the sidecar has a token for the API server, so a compromised Kafka server has none.
 */
import { readFileSync } from "node:fs";
import type { types } from "@pulumi/kubernetes";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import {
  TOKEN_VALIDATOR_JARS,
  type TokenKeySources,
  type TokenListener,
  tokenKeysFilePath,
} from "../../kafka/security/tokens.ts";
import { emptyDirVolume } from "../shared/pod.ts";
import { SIDECAR_CONTRACT } from "./sidecarContract.ts";

interface TokenPodParts {
  /** The mounts of the Kafka container. */
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  /** The Java agents for the Kafka JVM. */
  readonly agents: readonly string[];
  /** The files from which the server may read keys. */
  readonly files: readonly string[];
  readonly sidecar: {
    readonly mounts: readonly types.input.core.v1.VolumeMount[];
    readonly env: readonly types.input.core.v1.EnvVar[];
  };
  readonly volumes: readonly types.input.core.v1.Volume[];
}

const tokenListeners = (sources: TokenKeySources): TokenListener[] => Object.keys(sources) as TokenListener[];

const JAR_FILES: Readonly<Record<TokenListener, string>> = { client: "issuers.jar", external: "subjects.jar" };

/** Returns the token validator jars that the server loads, as the `binaryData` of its ConfigMap. */
export function tokenValidatorJarData({ tokens }: { readonly tokens?: TokenKeySources | undefined }) {
  if (!tokens) return {};
  const jar = (listener: TokenListener) => readFileSync(new URL(`subjects/${JAR_FILES[listener]}`, import.meta.url));
  const files = tokenListeners(tokens).map(
    (listener) => [TOKEN_VALIDATOR_JARS[listener], jar(listener).toString("base64")] as const,
  );
  return { binaryData: Object.fromEntries(files) };
}

const KEYS_VOLUME = "token-keys";
const ACCESS_VOLUME = "token-keys-access";

/** Returns the additions to the pod, which are empty if token authentication is disabled. */
export function tokenAuthPodParts(sources: TokenKeySources | undefined): TokenPodParts {
  if (!sources) return { mounts: [], agents: [], files: [], sidecar: { mounts: [], env: [] }, volumes: [] };
  const keys = { name: KEYS_VOLUME, mountPath: KAFKA_NODE_PATHS.tokenKeys };
  return {
    mounts: [{ ...keys, readOnly: true }],
    agents: tokenListeners(sources).map((listener) => `${KAFKA_NODE_PATHS.config}/${TOKEN_VALIDATOR_JARS[listener]}`),
    files: Object.keys(sources).map((listener) => tokenKeysFilePath(listener)),
    sidecar: {
      mounts: [keys, { name: ACCESS_VOLUME, mountPath: SIDECAR_CONTRACT.access, readOnly: true }],
      env: [{ name: SIDECAR_CONTRACT.tokenKeys, value: JSON.stringify(sources) }],
    },
    volumes: [
      emptyDirVolume(KEYS_VOLUME, "4Mi"),
      {
        name: ACCESS_VOLUME,
        projected: {
          sources: [
            { serviceAccountToken: { path: "token", expirationSeconds: 3600 } },
            { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
          ],
        },
      },
    ],
  };
}
