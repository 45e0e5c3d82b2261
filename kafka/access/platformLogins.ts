/**
 * Logins of the platform itself, and how others take their place on a running cluster. Names take turns as those of users do
 * (logins.ts), but nodes both show a password and ask for it, so it takes a roll more: whoever shows the new one first must meet
 * nobody who does not know it.
 */
import {
  acceptedGenerations,
  activeGeneration,
  generationSuffix,
  nextStates,
  type Rollover,
} from "../security/rotation.ts";
import { loginOf } from "./logins.ts";
import { PLATFORM_USERS } from "./platformUsers.ts";

/** done: there is one; trust: both open, the one before is still used; use: both open, this one is used. */
export const PASSWORD_ROTATIONS = ["done", "trust", "use"] as const;
export type PlatformPasswords = Rollover<"use">;

export const FIRST_PASSWORDS: PlatformPasswords = { generation: 1, rotation: "done" };

/**
 * Passwords of a generation. Three are files of the nodes' Secret: broker: of {@link PLATFORM_USERS}.broker, among brokers; admin:
 * of {@link PLATFORM_USERS}.admin, for the first formatting, and for tools in the pod; controller: of the brokers' user at
 * controllers, which know no SCRAM (KAFKA-15513). Nodes have no use for the fourth, verify: of {@link PLATFORM_USERS}.verify, whom
 * the reconcile Job makes as it makes the users of a stack.
 */
export type PlatformPassword = "broker" | "admin" | "controller" | "verify";

const USERS: Readonly<Record<PlatformPassword, string>> = {
  broker: PLATFORM_USERS.broker,
  admin: PLATFORM_USERS.admin,
  controller: PLATFORM_USERS.broker,
  verify: PLATFORM_USERS.verify,
};

/** Name of a part's user: `exporter` is `kafka-exporter`. */
export const partUser = (part: string): string => `kafka-${part}`;

const userOf = (of: string): string => (Object.hasOwn(USERS, of) ? USERS[of as PlatformPassword] : partUser(of));

export interface PlatformLogin {
  /** Name to log in with. */
  readonly username: string;
  /** Name of the password; where nodes have it, of the file in their Secret. */
  readonly file: string;
}

export const passwordFile = (of: string, generation: number): string => `${of}-password${generationSuffix(generation)}`;

const login = (of: string, generation: number): PlatformLogin => ({
  username: loginOf(userOf(of), generation),
  file: passwordFile(of, generation),
});

/** By what a node, a Job, a tool or a part logs in. */
export const loginInUse = (of: string, passwords: PlatformPasswords): PlatformLogin =>
  login(of, activeGeneration(passwords));

/** What opens, the newest first. */
export const openLogins = (of: string, passwords: PlatformPasswords): PlatformLogin[] =>
  acceptedGenerations(passwords).map((generation) => login(of, generation));

/** What may follow, the way forward first. */
export const nextPasswords = (passwords: PlatformPasswords): readonly PlatformPasswords[] =>
  nextStates(passwords, "use");
