/**
 * Builds the platform's own logins, each with a separate password. Every Kafka node has the broker login. The admin
 * login is for the agent's Jobs that change the cluster, and for people who may read its Secret. Only the verification
 * Job has the verification login, and each component whose pods connect has a dedicated login.
 * During a password rotation, each login exists twice.
 */
import type * as pulumi from "@pulumi/pulumi";
import {
  acceptedPlatformLogins,
  activePlatformLogin,
  componentUsername,
  type PlatformPasswordRotation,
} from "../../kafka/access/platformLogins.ts";
import { PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import { componentSecretName, platformSecretNames } from "../../kafka/access/secrets.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import type { JavaTrustStoreData } from "../certificates/objects.ts";
import { deferred, type StringInput } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { credentialSecretFiles, trustStoreSecretFiles } from "./credentialFiles.ts";
import type { LoginPasswordSpec } from "./objects.ts";

export interface PlatformLoginsArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** The prefix of the Secret names. */
  readonly prefix: string;
  /** The `host:port` addresses of all brokers, separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** Specifies which password generations are valid and which of them is in use. */
  readonly passwords: PlatformPasswordRotation;
  /** The PEM certificate of the brokers' CA. Omit it for unencrypted connections. */
  readonly ca?: pulumi.Input<string> | undefined;
  /** The CA in the form of a Java trust store, for components that cannot read PEM. Defaults to none. */
  readonly truststore?: JavaTrustStoreData | undefined;
  /** The components whose pods authenticate, each as a dedicated user. Defaults to none. */
  readonly parts?: readonly string[];
}

export interface PlatformLoginsResult {
  readonly objects: readonly PlatformObject[];
  /** The SCRAM users, each with its valid logins, newest first. */
  readonly users: Readonly<Record<string, readonly LoginPasswordSpec[]>>;
}

/**
 * Builds the passwords and Secrets of the platform's own users.
 * @param component the component's name, which prefixes the names of its generated passwords
 */
export function platformLoginsObjects(
  args: Omit<PlatformLoginsArgs, "namespace">,
  component = "logins",
): PlatformLoginsResult {
  const names = platformSecretNames(args.prefix);
  const validLogins = (user: string) =>
    acceptedPlatformLogins(user, args.passwords).map(({ username, file }) => ({
      login: username,
      file,
      password: deferred(`${component}-${file}`),
    }));
  const [broker, controller, admin, verify] = [
    validLogins("broker"),
    validLogins("controller"),
    validLogins("admin"),
    validLogins("verify"),
  ];
  const parts = (args.parts ?? []).map(
    (part) => [part, componentSecretName(args.prefix, part), validLogins(part)] as const,
  );
  const pods = [["admin", names.admin, admin] as const, ["verify", names.verify, verify] as const, ...parts];
  const secret = (
    id: string,
    name: string,
    stringData: Record<string, StringInput>,
    data?: Record<string, StringInput>,
  ) => ({ kind: "Secret", id, name, labels: args.labels, body: { stringData, ...(data ? { data } : {}) } }) as const;
  const files = [...broker, ...controller, ...admin].map(({ file, password }) => [file, password] as const);
  const generated = [...broker, ...controller, ...pods.flatMap(([, , logins]) => logins)];
  return {
    objects: [
      ...generated.map(({ file }) => ({ kind: "Password", id: file }) as const),
      secret("nodes", names.nodes, Object.fromEntries(files)),
      ...pods.flatMap(([user, name, logins]) => {
        const { username } = activePlatformLogin(user, args.passwords);
        const used = logins.find(({ login }) => login === username);
        if (!used) return [];
        // The admin and verification Secrets need no trust store, because the agent reads PEM.
        const trust = trustStoreSecretFiles(user === "admin" || user === "verify" ? undefined : args.truststore);
        const login = credentialSecretFiles({ ...args, username, password: used.password });
        return [secret(user, name, { ...login, ...trust.text }, trust.binary.data)];
      }),
    ],
    users: {
      [PLATFORM_USERS.broker]: broker,
      [PLATFORM_USERS.admin]: admin,
      [PLATFORM_USERS.verify]: verify,
      ...Object.fromEntries(parts.map(([part, , logins]) => [componentUsername(part), logins])),
    },
  };
}
