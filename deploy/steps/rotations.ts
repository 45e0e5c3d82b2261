/** The steps in which a new CA, password or certificate replaces the previous one. */

import { nextCaRotationStates } from "../../components/certificates/caRotation.ts";
import { clientCertificateSettings } from "../../components/certificates/clientSettings.ts";
import { restLoginSecretName, sectionsWithRestLogin } from "../../components/connect/config/restLogin.ts";
import type { Settings } from "../../components/settings.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { nextPasswordRotationSteps } from "../../kafka/access/platformLogins.ts";
import type { UserSettings } from "../../kafka/access/userSettings.ts";
import { trustsPlatformCa } from "../../kafka/security/clientCertificateAuth.ts";
import { currentPasswordRotation } from "../../kafka/security/modes.ts";
import { formatRotationState, generationSuffix, type RotationState } from "../../kafka/security/rotation.ts";
import type { MultiStepProcedure, ProcedureStep, SettingChange } from "./procedure.ts";

interface RotationSteps<State> {
  readonly now: State;
  /** The next state, followed by the previous state if there is a way back. */
  readonly next: readonly State[];
  /** The texts of each step, by the value that it gives `rotation`. */
  readonly does: Readonly<Record<string, string>>;
  readonly preparation?: Readonly<Record<string, string>>;
}

/** Describes the three steps in which a new CA or password replaces the previous one. */
function rotationProcedure<State extends RotationState<string>>(
  name: string,
  path: SettingChange[0],
  { now, next, does, preparation = {} }: RotationSteps<State>,
): MultiStepProcedure {
  const valuesOf = ({ generation, rotation }: State): SettingChange[] => [[path, { generation, rotation }]];
  const step = (state: State | undefined): ProcedureStep | undefined =>
    state && {
      does: does[state.rotation] ?? "",
      preparation: preparation[state.rotation],
      changes: valuesOf(state),
      ...(state.rotation === "done" && state.generation === now.generation ? { forGood: true as const } : {}),
    };
  const [forward, back] = next;
  return {
    name,
    now: formatRotationState(now),
    values: valuesOf(now),
    isUnderWay: now.rotation !== "done",
    forward: step(forward),
    back: step(back),
  };
}

export const caProcedure = ({ certificates: { authority } }: Settings): MultiStepProcedure =>
  rotationProcedure("ca", ["certificates", "authority"], {
    now: authority,
    next: nextCaRotationStates(authority),
    does: {
      trust: "creates a new CA, which nodes and clients trust in addition to the old CA",
      sign: "issues the nodes' certificates from the new CA",
      done: "removes the unused CA",
    },
    preparation: { sign: "restart all clients with the current ca.crt, which contains both CAs" },
  });

/** Returns the rotation of the CA that signs users' certificates, or nothing if no listener trusts that CA. */
export function clientCaProcedures({ listeners, certificates }: Settings): MultiStepProcedure[] {
  if (!trustsPlatformCa(listeners)) return [];
  const { authority } = clientCertificateSettings(certificates);
  return [
    rotationProcedure("client-ca", ["certificates", "clients", "authority"], {
      now: authority,
      next: nextCaRotationStates(authority),
      does: {
        trust: "creates a new CA for users' certificates, which brokers trust in addition to the old CA",
        sign: "issues users' certificates from the new CA",
        done: "removes the unused CA, and brokers then reject its certificates",
      },
      preparation: { done: "restart all applications that use client certificates" },
    }),
  ];
}

export const passwordsProcedure = (settings: Settings): MultiStepProcedure => {
  const now = currentPasswordRotation(settings);
  const secrets = sectionsWithRestLogin(settings).map((section) => restLoginSecretName(SHARED_SERVICES[section].app));
  return rotationProcedure("passwords", ["security", "platformPasswords"], {
    now,
    next: nextPasswordRotationSteps(now),
    does: {
      trust: "creates new passwords for the platform's own users; the old passwords stay valid",
      use: "makes nodes and Jobs use the new passwords",
      done: "revokes the unused passwords",
    },
    preparation:
      secrets.length > 0 ? { done: `give your own tools the current login from ${secrets.join(" and ")}` } : {},
  });
};

/** Names what a new generation replaces. It does not replace a certificate from a company's CA. */
function rotatedCredentials({ password, certificate, certificateSubjects }: UserSettings): string[] {
  if (certificate) return password === false ? ["certificate"] : ["password", "certificate"];
  return password === false && certificateSubjects ? [] : ["password"];
}

export const userProcedures = ({ users: { items } }: Settings): MultiStepProcedure[] =>
  Object.entries(items)
    // Skip the teams' users, because they are declared in the teams' own files.
    .filter(([, { state, team }]) => state === "present" && team === undefined)
    .flatMap(([user, settings]) => {
      const kinds = rotatedCredentials(settings);
      if (kinds.length === 0) return [];
      const what = kinds.join(" and ");
      const [is, stays] = kinds.length === 1 ? ["is", "stays"] : ["are", "stay"];
      const { credential } = settings;
      const { generation, keepPrevious } = credential;
      const credentialChange = (value: typeof credential): SettingChange[] => [
        [["users", "items", user, "credential"], value],
      ];
      return {
        name: `user/${user}`,
        now: `${what}${generationSuffix(generation)}${keepPrevious ? `, the old ${what} ${is} still valid` : ""}`,
        values: credentialChange({ generation, keepPrevious }),
        isUnderWay: keepPrevious,
        forward: keepPrevious
          ? {
              does: `revokes the old ${what}`,
              preparation: `restart all applications of user ${user} with the new Secret`,
              changes: credentialChange({ generation, keepPrevious: false }),
              forGood: true,
            }
          : {
              does: `creates a new ${what}; the old ${what} ${stays} valid`,
              changes: credentialChange({ generation: generation + 1, keepPrevious: true }),
            },
      };
    });
