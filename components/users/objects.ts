/**
 * Builds the objects for a stack's users: a password for each valid generation, and the files from which the agent
 * reconciles credentials, ACLs and quotas on the brokers. The applications' Secrets are created elsewhere, with their
 * other connection settings.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Acl } from "../../kafka/access/acl.ts";
import { type CertificateUser, certificatePrincipals } from "../../kafka/access/certificatePrincipals.ts";
import { ANONYMOUS_MARKER_ACL } from "../../kafka/access/denials.ts";
import { type CredentialSettings, usernameForGeneration, validPasswordGenerations } from "../../kafka/access/logins.ts";
import type { PlatformPasswordRotation } from "../../kafka/access/platformLogins.ts";
import { ANONYMOUS_USER } from "../../kafka/access/platformUsers.ts";
import { teamSecretName, userPasswordsSecretName, userSecretName } from "../../kafka/access/secrets.ts";
import { renderUserFile, type UserQuotas, type UserState } from "../../kafka/access/userFile.ts";
import { tokenPrincipals } from "../../kafka/security/tokens.ts";
import { combineDeferredStrings, deferred } from "../shared/deferred.ts";
import type { Labels } from "../shared/labels.ts";
import type { ExternallyWrittenSecretValue, KubernetesObjectSpec, PlatformObject } from "../shared/objects.ts";
import { shardConfigMapFiles } from "../shared/shards.ts";
import { platformUserAcls } from "./platformAcls.ts";
import { deriveTeamPassword, needsTeamKey, TEAM_KEY_FILE, teamKeySecretName } from "./teamKey.ts";

export interface KafkaUsersArgs {
  /** The platform's namespace. */
  readonly namespace: pulumi.Input<string>;
  readonly labels: Labels;
  /** The prefix of the ConfigMap and Secret names. */
  readonly prefix: string;
  /** The prefix of the names of the applications' Secrets. */
  readonly clientPrefix: string;
  readonly users: Readonly<Record<string, UserArgs>>;
  /** The access of clients that do not authenticate. By default no listener admits them. */
  readonly anonymous?: Pick<UserArgs, "acls" | "quotas"> | undefined;
  /**
   * Whether the request server creates further team users, whose passwords it derives from the same key. Defaults to
   * false.
   */
  readonly sharesTeamKey?: boolean;
  /**
   * The platform's own users. New storage is formatted with them, and the agent adds later ones to a running cluster.
   */
  readonly platform: {
    readonly users: Readonly<Record<string, readonly LoginPasswordSpec[]>>;
    readonly passwords: PlatformPasswordRotation;
    /** The ACLs of the platform users that are not super users, apart from the verification user. Defaults to none. */
    readonly acls?: Readonly<Record<string, readonly Acl[]>>;
    /** The user names of components that are now disabled. Defaults to none. */
    readonly idle?: readonly string[];
  };
}

/** A login name and its password. */
export interface LoginPasswordSpec {
  readonly login: string;
  readonly password: pulumi.Input<string>;
}

export interface UserArgs extends CertificateUser {
  readonly acls: readonly Acl[];
  readonly quotas: UserQuotas;
  /** The ACLs on the topics of self-service teams, which those teams grant in their requests. Defaults to none. */
  readonly lent?: readonly Acl[] | undefined;
  readonly credential: CredentialSettings;
  readonly namespaces: readonly string[];
  readonly state: UserState;
  /** The ServiceAccounts whose pods authenticate with their tokens, as `namespace/name`. Defaults to none. */
  readonly serviceAccounts?: readonly string[] | undefined;
  /** The clients of an external token issuer, named as in its tokens. Defaults to none. */
  readonly subjects?: readonly string[] | undefined;
  /** Whether the user has a password. Defaults to true. */
  readonly password?: boolean | undefined;
  /** An existing Secret with the user's passwords, keyed by login name. By default, passwords are generated. */
  readonly passwordFrom?: string | undefined;
  /** The team that declares the user, if any. */
  readonly team?: string | undefined;
}

export interface UserLoginSpec {
  readonly user: string;
  /** The user's name within its team, if it has a team. All users of a team share one Secret. */
  readonly ofTeam?: string;
  /** The name of the user's Secret. */
  readonly secret: string;
  /** The client namespaces in which the Secret is created. */
  readonly namespaces: readonly string[];
  /** This is undefined if the user has no password. */
  readonly password?: LoginPasswordSpec | undefined;
  /** Whether pods authenticate with their ServiceAccount tokens. Defaults to false. */
  readonly byToken?: boolean;
}

/**
 * The objects from which the agent reads the users. The names are plain strings, so that they can be used in a Job's
 * pod spec.
 */
export interface UserVolumeSources {
  /** The ConfigMaps, which have one key per user. */
  readonly files: readonly string[];
  /** The Secret, which has one key per login name. */
  readonly passwords: string;
}

export interface UsersObjectsResult {
  readonly objects: readonly PlatformObject[];
  readonly sources: UserVolumeSources;
  /** A plain value that changes whenever the users or the generations of their passwords change. */
  readonly subject: unknown;
  /**
   * The login of each user that is not absent, with its newest password. Locked users are included, because they may be
   * unlocked again.
   */
  readonly logins: readonly UserLoginSpec[];
}

/**
 * Builds the user files and passwords of a stack.
 * @param component the component's name, which prefixes the names of its generated passwords
 */
export function kafkaUsersObjects(args: Omit<KafkaUsersArgs, "namespace">, component = "users"): UsersObjectsResult {
  const { labels, prefix, platform, sharesTeamKey = false } = args;
  const generatedIds = new Set<string>();
  const generatePassword = (id: string) => {
    generatedIds.add(id);
    return deferred(`${component}-${id}`);
  };
  const teamKey = needsTeamKey(args.users, sharesTeamKey) ? generatePassword("team-key") : undefined;
  const suppliedPasswords: ExternallyWrittenSecretValue[] = [];
  const userPassword = (user: string, generation: number, { team, passwordFrom: secret }: UserArgs) => {
    const login = usernameForGeneration(user, generation);
    if (teamKey && team !== undefined)
      return combineDeferredStrings([teamKey], (key) => deriveTeamPassword(key, login, generation));
    if (secret === undefined) return generatePassword(`${user}-${generation}`);
    suppliedPasswords.push({ kind: "Issued", id: `given-${login}`, secret, key: login, by: "", isSecret: true });
    return deferred(`${component}-given-${login}`);
  };

  const files: Record<string, string> = {};
  const passwords: Record<string, pulumi.Input<string>> = {};
  const logins: UserLoginSpec[] = [];
  for (const [user, settings] of Object.entries(args.users)) {
    const { acls, quotas, lent = [], credential, namespaces, state, team } = settings;
    const isPresent = state !== "absent";
    const accounts = isPresent ? [...tokenPrincipals(settings), ...certificatePrincipals(user, settings)] : [];
    const userLogins = (isPresent && settings.password !== false ? validPasswordGenerations(credential) : []).map(
      (generation) => ({
        login: usernameForGeneration(user, generation),
        password: userPassword(user, generation, settings),
      }),
    );
    files[user] = renderUserFile({
      name: user,
      logins: userLogins.map(({ login }) => login),
      accounts,
      state,
      acls,
      quotas,
      lent,
    });
    for (const { login, password } of userLogins) passwords[login] = password;
    const [first] = userLogins;
    const byToken = isPresent && (settings.serviceAccounts ?? []).length > 0;
    if (!first && !byToken) continue;
    const ofTeam = team === undefined ? {} : { ofTeam: user.slice(team.length + 1) };
    const secret = team === undefined ? userSecretName(args.clientPrefix, user) : teamSecretName(prefix);
    logins.push({ user, ...ofTeam, secret, namespaces, password: first, byToken });
  }
  for (const [user, validLogins] of Object.entries(platform.users)) {
    const acls = platform.acls?.[user] ?? platformUserAcls(user);
    files[user] = renderUserFile({
      name: user,
      logins: validLogins.map(({ login }) => login),
      state: "present",
      acls,
      quotas: {},
    });
    for (const { login, password } of validLogins) passwords[login] = password;
  }
  if (args.anonymous) {
    const [acls, quotas] = [[...args.anonymous.acls, ANONYMOUS_MARKER_ACL], args.anonymous.quotas];
    const name = ANONYMOUS_USER;
    files[name] = renderUserFile({ name, logins: [], accounts: [name], state: "present", acls, quotas });
  }
  // A stack may declare a user with such a name itself while the component is disabled.
  const idle = (platform.idle ?? []).filter((user) => !Object.hasOwn(args.users, user));
  for (const user of idle)
    files[user] = renderUserFile({ name: user, logins: [], state: "absent", acls: [], quotas: {} });
  // The files are sharded, because about two thousand users would exceed the size limit of one ConfigMap.
  const shards = shardConfigMapFiles(Object.entries(files)).map((data, index): KubernetesObjectSpec<"ConfigMap"> => {
    const suffix = index === 0 ? "" : `-${index + 1}`;
    return { kind: "ConfigMap", id: `files${suffix}`, name: `${prefix}-users${suffix}`, labels, body: { data } };
  });
  const secret = (id: string, name: string, stringData: Record<string, pulumi.Input<string>>) =>
    ({ kind: "Secret", id, name, labels, body: { stringData } }) as const;
  const sources = { files: shards.map(({ name }) => name), passwords: userPasswordsSecretName(prefix) };
  return {
    objects: [
      ...[...generatedIds].map((id) => ({ kind: "Password", id }) as const),
      ...suppliedPasswords,
      ...(sharesTeamKey && teamKey
        ? [secret("team-key-file", teamKeySecretName(prefix), { [TEAM_KEY_FILE]: teamKey })]
        : []),
      ...shards,
      secret("passwords", sources.passwords, passwords),
    ],
    sources,
    subject: Object.fromEntries(
      Object.entries(files).map(([user, file]) => [
        user,
        { file, credential: args.users[user]?.credential ?? platform.passwords, from: args.users[user]?.passwordFrom },
      ]),
    ),
    logins,
  };
}
