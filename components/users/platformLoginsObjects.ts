/**
 * Logins of the platform itself, each with a password of its own: the brokers', which every node has; the admin's, which
 * the agent's Jobs have that change the cluster, and people who may read the Secret; the verification's, which its Job alone has;
 * and one for each part whose pods connect.
 * While others take their place there are two of each.
 */
import type * as pulumi from "@pulumi/pulumi";
import { loginInUse, openLogins, type PlatformPasswords, partUser } from "../../kafka/access/platformLogins.ts";
import { PLATFORM_USERS } from "../../kafka/access/platformUsers.ts";
import { partSecret, platformSecrets } from "../../kafka/access/secrets.ts";
import type { SecurityProtocol } from "../../kafka/listeners.ts";
import type { TrustStore } from "../certificates/objects.ts";
import type { Labels } from "../shared/labels.ts";
import { learned, type Text } from "../shared/learned.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { loginFiles, trustStoreFiles } from "./loginFiles.ts";
import type { LoginPassword } from "./objects.ts";

export interface PlatformLoginsArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** Names of the Secrets begin with it. */
  readonly prefix: string;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly protocol: SecurityProtocol;
  /** Which of the passwords are open, and which is used. */
  readonly passwords: PlatformPasswords;
  /** Certificate of the brokers' authority, in PEM; default: connections are not encrypted. */
  readonly ca?: pulumi.Input<string> | undefined;
  /** The same as a Java key store, which parts get that take no PEM; default none. */
  readonly truststore?: TrustStore | undefined;
  /** Parts whose pods log in, each as a user of its own. Default none. */
  readonly parts?: readonly string[];
}

export interface PlatformLogins {
  readonly objects: readonly PlatformObject[];
  /** Users that log in by SCRAM, with what opens for each, the newest first. */
  readonly users: Readonly<Record<string, readonly LoginPassword[]>>;
}

/** @param component its name, with which those of its passwords begin */
export function platformLoginsObjects(
  args: Omit<PlatformLoginsArgs, "namespace">,
  component = "logins",
): PlatformLogins {
  const names = platformSecrets(args.prefix);
  const open = (of: string) =>
    openLogins(of, args.passwords).map(({ username, file }) => ({
      login: username,
      file,
      password: learned(`${component}-${file}`),
    }));
  const [broker, controller, admin, verify] = [open("broker"), open("controller"), open("admin"), open("verify")];
  const parts = (args.parts ?? []).map((part) => [part, partSecret(args.prefix, part), open(part)] as const);
  const pods = [["admin", names.admin, admin] as const, ["verify", names.verify, verify] as const, ...parts];
  const secret = (id: string, name: string, stringData: Record<string, Text>, data?: Record<string, Text>) =>
    ({ kind: "Secret", id, name, labels: args.labels, body: { stringData, ...(data ? { data } : {}) } }) as const;
  const files = [...broker, ...controller, ...admin].map(({ file, password }) => [file, password] as const);
  const drawn = [...broker, ...controller, ...pods.flatMap(([, , logins]) => logins)];
  return {
    objects: [
      ...drawn.map(({ file }) => ({ kind: "Password", id: file }) as const),
      secret("nodes", names.nodes, Object.fromEntries(files)),
      ...pods.flatMap(([of, name, logins]) => {
        const { username } = loginInUse(of, args.passwords);
        const used = logins.find(({ login }) => login === username);
        if (!used) return [];
        // The agent, which the first two are for, reads PEM.
        const trust = trustStoreFiles(of === "admin" || of === "verify" ? undefined : args.truststore);
        const login = loginFiles({ ...args, username, password: used.password });
        return [secret(of, name, { ...login, ...trust.text }, trust.binary.data)];
      }),
    ],
    users: {
      [PLATFORM_USERS.broker]: broker,
      [PLATFORM_USERS.admin]: admin,
      [PLATFORM_USERS.verify]: verify,
      ...Object.fromEntries(parts.map(([part, , logins]) => [partUser(part), logins])),
    },
  };
}
