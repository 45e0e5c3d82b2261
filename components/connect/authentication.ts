/** Makes a worker group's REST API require a password, with Kafka's BasicAuthSecurityRestExtension. */
import type { types } from "@pulumi/kubernetes";
import { acceptedPlatformLogins, activePlatformLogin, type PlatformLogin } from "../../kafka/access/platformLogins.ts";
import type { GroupedProperties } from "../../kafka/properties.ts";
import { currentPasswordRotation, type SecuritySectionView } from "../../kafka/security/modes.ts";
import { deferred } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../shared/shellTemplate.ts";
import {
  ALTERNATE_LOGIN_PREFIX,
  REST_LOGIN_KEYS,
  type RestAuthenticationSettings,
  requiresRestLogin,
  restLoginFolder,
  restLoginSecretName,
} from "./config/restLogin.ts";
import { CONNECT_REST_PORT } from "./config/workers.ts";

/** The id of the Secret among the workers' objects. */
export const REST_LOGIN_ID = "rest-login";
export const JAAS_CONFIG_PROPERTY = "java.security.auth.login.config";

/** The username is `kafka-rest`, and alternates with `kafka-rest.2` like those of the platform's Kafka users. */
const LOGIN_OWNER = "rest";
const EXTENSION_PACKAGE = "org.apache.kafka.connect.rest.basic.auth.extension";
/** An in-memory folder for the files that the start script writes. */
const FILES_FOLDER = "/run/kafka-connect-rest";
const JAAS_FILE = `${FILES_FOLDER}/jaas.conf`;
/** This is shorter than the probes' timeout, so that a probe can print why it has failed. */
const PROBE_READ_SECONDS = 9;

interface WorkerAuthenticationParts {
  /** The passwords and their Secret. */
  readonly objects: readonly PlatformObject[];
  readonly properties: GroupedProperties;
  /** The JVM options. */
  readonly options: readonly string[];
  /** The words that precede the worker's command. */
  readonly command: readonly string[];
  /** Returns the action of a probe that requests a path. */
  readonly probe: (path: string) => Pick<types.input.core.v1.Probe, "exec" | "httpGet">;
  /** The values that the workers only read at startup. */
  readonly revision: readonly unknown[];
  readonly mounts: readonly types.input.core.v1.VolumeMount[];
  readonly volumes: readonly types.input.core.v1.Volume[];
}

export const WITHOUT_AUTHENTICATION: WorkerAuthenticationParts = {
  objects: [],
  properties: [],
  options: [],
  command: [],
  probe: (path) => ({ httpGet: { path, port: CONNECT_REST_PORT } }),
  revision: [],
  mounts: [],
  volumes: [],
};

/** @param workers the name of the workers */
export function workerAuthenticationParts(
  workers: string,
  labels: Labels,
  stack: SecuritySectionView,
): WorkerAuthenticationParts {
  const rotation = currentPasswordRotation(stack);
  const accepted = acceptedPlatformLogins(LOGIN_OWNER, rotation);
  const active = activePlatformLogin(LOGIN_OWNER, rotation);
  const secretEntries = ({ username, file }: PlatformLogin) => {
    const prefix = username === active.username ? "" : ALTERNATE_LOGIN_PREFIX;
    return [
      [`${prefix}${REST_LOGIN_KEYS.username}`, username],
      [`${prefix}${REST_LOGIN_KEYS.password}`, deferred(file)],
    ] as const;
  };
  const secretName = restLoginSecretName(workers);
  const values: ShellTemplateValues = {
    SECRET: secretName,
    LOGIN: restLoginFolder(workers),
    USERNAME_KEY: REST_LOGIN_KEYS.username,
    PASSWORD_KEY: REST_LOGIN_KEYS.password,
    ALTERNATE: ALTERNATE_LOGIN_PREFIX,
    FILES: FILES_FOLDER,
    JAAS: JAAS_FILE,
    MODULE: `${EXTENSION_PACKAGE}.PropertyFileLoginModule`,
    PORT: CONNECT_REST_PORT,
    SECONDS: PROBE_READ_SECONDS,
  };
  // The scripts are part of the pod's spec, because a ConfigMap would also change under the pods that still run.
  const script = (name: string): string[] => [
    "bash",
    "-c",
    renderShellTemplate(`shell/${name}`, values, {}, import.meta.dirname),
    name,
  ];
  const stringData = Object.fromEntries(accepted.flatMap(secretEntries));
  return {
    objects: [
      ...accepted.map(({ file }) => ({ kind: "Password", id: file }) as const),
      { kind: "Secret", id: REST_LOGIN_ID, name: secretName, labels, body: { stringData } },
    ],
    properties: [
      {
        why: "The REST API requires a login",
        entries: [["rest.extension.classes", `${EXTENSION_PACKAGE}.BasicAuthSecurityRestExtension`]],
      },
    ],
    options: [`-D${JAAS_CONFIG_PROPERTY}=${JAAS_FILE}`],
    command: script("start"),
    probe: (path) => ({ exec: { command: [...script("probe"), path] } }),
    revision: accepted,
    mounts: [
      { name: REST_LOGIN_ID, mountPath: restLoginFolder(workers), readOnly: true },
      { name: "rest-files", mountPath: FILES_FOLDER },
    ],
    volumes: [
      { name: REST_LOGIN_ID, secret: { secretName } },
      { name: "rest-files", emptyDir: { medium: "Memory", sizeLimit: "1Mi" } },
    ],
  };
}

interface ConnectClientSettings extends SecuritySectionView {
  readonly connect: RestAuthenticationSettings;
}

/** Returns the values that restart a client of Kafka Connect which only reads its login at startup. */
export const connectLoginRevision = (stack: ConnectClientSettings): unknown[] =>
  requiresRestLogin(stack.connect) ? [activePlatformLogin(LOGIN_OWNER, currentPasswordRotation(stack))] : [];

/** Returns the dependencies of such a client, which must not restart before the Secret contains the new login. */
export const connectLoginDependencies = (stack: ConnectClientSettings): string[] =>
  requiresRestLogin(stack.connect) ? [`connect/group/${REST_LOGIN_ID}`] : [];
