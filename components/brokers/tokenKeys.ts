/**
 * The keys of tokens in a node's pod: the sidecar keeps them in a volume that the server may only read. It alone has a token, by which
 * it asks the API server; a server that somebody broke into has none.
 */
import { readFileSync } from "node:fs";
import type { types } from "@pulumi/kubernetes";
import { NODE_PATHS } from "../../kafka/paths.ts";
import { type KeySources, keysFile, type TokenListener, VALIDATOR_JARS } from "../../kafka/security/tokens.ts";
import { scratch } from "../shared/pod.ts";
import { SIDECAR } from "./sidecarContract.ts";

interface TokenParts {
  /** Of the server. */
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  /** Of the server's JVM. */
  readonly agents: readonly string[];
  /** Files that it may read keys from. */
  readonly files: readonly string[];
  readonly sidecar: {
    readonly mounts: readonly types.input.core.v1.VolumeMount[];
    readonly env: readonly types.input.core.v1.EnvVar[];
  };
  readonly volumes: readonly types.input.core.v1.Volume[];
}

const listenersOf = (sources: KeySources): TokenListener[] => Object.keys(sources) as TokenListener[];

const PROGRAMS: Readonly<Record<TokenListener, string>> = { client: "issuers.jar", external: "subjects.jar" };

/** What the server loads beside the image's own classes, as the part of its ConfigMap that is no text. */
export function nodePrograms({ tokens }: { readonly tokens?: KeySources | undefined }) {
  if (!tokens) return {};
  const jar = (of: TokenListener) => readFileSync(new URL(`subjects/${PROGRAMS[of]}`, import.meta.url));
  const files = listenersOf(tokens).map((of) => [VALIDATOR_JARS[of], jar(of).toString("base64")] as const);
  return { binaryData: Object.fromEntries(files) };
}

const KEYS = "token-keys";
const ACCESS = "token-keys-access";

/** Parts of the pod; none where nobody logs in by a token. */
export function tokenParts(sources: KeySources | undefined): TokenParts {
  if (!sources) return { mounts: [], agents: [], files: [], sidecar: { mounts: [], env: [] }, volumes: [] };
  const keys = { name: KEYS, mountPath: NODE_PATHS.tokenKeys };
  return {
    mounts: [{ ...keys, readOnly: true }],
    agents: listenersOf(sources).map((of) => `${NODE_PATHS.config}/${VALIDATOR_JARS[of]}`),
    files: Object.keys(sources).map((listener) => keysFile(listener)),
    sidecar: {
      mounts: [keys, { name: ACCESS, mountPath: SIDECAR.access, readOnly: true }],
      env: [{ name: SIDECAR.tokenKeys, value: JSON.stringify(sources) }],
    },
    volumes: [
      scratch(KEYS, "4Mi"),
      {
        name: ACCESS,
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
