/**
 * Defines the platform's own credentials and how they are rotated on a running cluster. Usernames alternate as they do
 * for other users (see kafka/access/logins.ts). Nodes both present and verify passwords, so the rotation needs one more
 * rolling restart: every node must accept the new password before any node presents it.
 */
import {
  acceptedCredentialGenerations,
  activeCredentialGeneration,
  generationSuffix,
  nextRotationStates,
  type RotationState,
} from "../security/rotation.ts";
import { usernameForGeneration } from "./logins.ts";
import { PLATFORM_USERS } from "./platformUsers.ts";

/**
 * The steps of a rotation. In `done`, only one password is valid. In `trust`, both are valid and the old one is used.
 * In `use`, both are valid and the new one is used.
 */
export const PASSWORD_ROTATION_STEPS = ["done", "trust", "use"] as const;
export type PlatformPasswordRotation = RotationState<"use">;

export const INITIAL_PASSWORD_ROTATION: PlatformPasswordRotation = { generation: 1, rotation: "done" };

/**
 * The passwords in each generation. The first three are files in the nodes' Secret.
 * - `broker` is used by {@link PLATFORM_USERS}.broker between brokers.
 * - `admin` is used by {@link PLATFORM_USERS}.admin for the initial formatting and for tools in the pod.
 * - `controller` is used by the brokers' user towards controllers, which do not support SCRAM (KAFKA-15513).
 * - `verify` belongs to {@link PLATFORM_USERS}.verify, which the reconcile Job creates like any user of the stack.
 */
export type PlatformPasswordKind = "broker" | "admin" | "controller" | "verify";

const USER_BY_PASSWORD_KIND: Readonly<Record<PlatformPasswordKind, string>> = {
  broker: PLATFORM_USERS.broker,
  admin: PLATFORM_USERS.admin,
  controller: PLATFORM_USERS.broker,
  verify: PLATFORM_USERS.verify,
};

/** Returns the Kafka username of a component. For example, `exporter` becomes `kafka-exporter`. */
export const componentUsername = (component: string): string => `kafka-${component}`;

const platformUsername = (owner: string): string =>
  Object.hasOwn(USER_BY_PASSWORD_KIND, owner)
    ? USER_BY_PASSWORD_KIND[owner as PlatformPasswordKind]
    : componentUsername(owner);

export interface PlatformLogin {
  /** The name to authenticate with. */
  readonly username: string;
  /** The name of the password. If the nodes have the password, this is also the file name in their Secret. */
  readonly file: string;
}

export const passwordFileName = (owner: string, generation: number): string =>
  `${owner}-password${generationSuffix(generation)}`;

const loginForGeneration = (owner: string, generation: number): PlatformLogin => ({
  username: usernameForGeneration(platformUsername(owner), generation),
  file: passwordFileName(owner, generation),
});

/** Returns the credentials that a node, Job, tool or component currently authenticates with. */
export const activePlatformLogin = (owner: string, passwords: PlatformPasswordRotation): PlatformLogin =>
  loginForGeneration(owner, activeCredentialGeneration(passwords));

/** Returns all credentials that are currently valid, newest first. */
export const acceptedPlatformLogins = (owner: string, passwords: PlatformPasswordRotation): PlatformLogin[] =>
  acceptedCredentialGenerations(passwords).map((generation) => loginForGeneration(owner, generation));

/** Returns the rotation steps that may come next, with the forward step first. */
export const nextPasswordRotationSteps = (passwords: PlatformPasswordRotation): readonly PlatformPasswordRotation[] =>
  nextRotationStates(passwords, "use");
