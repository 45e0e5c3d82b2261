/**
 * Lists the changes that take several deployments, and the next step of each. A step consists of stack file values that
 * the change rules accept.
 */

import { nextCaRotationStates } from "../../components/certificates/caRotation.ts";
import { clientCertificateSettings } from "../../components/certificates/clientSettings.ts";
import { restLoginSecretName, sectionsWithRestLogin } from "../../components/connect/config/restLogin.ts";
import type { Settings } from "../../components/settings.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { nextPasswordRotationSteps } from "../../kafka/access/platformLogins.ts";
import type { UserSettings } from "../../kafka/access/userSettings.ts";
import {
  currentMigrationStage,
  formatStageSetting,
  MIGRATION_TRANSITIONS,
  type MigrationStage,
} from "../../kafka/coordination.ts";
import { metadataVersionLevel } from "../../kafka/features.ts";
import { trustsPlatformCa } from "../../kafka/security/clientCertificateAuth.ts";
import { currentPasswordRotation, type SecurityMode, usesSasl, usesTls } from "../../kafka/security/modes.ts";
import { formatRotationState, generationSuffix, type RotationState } from "../../kafka/security/rotation.ts";
import { type ListenerModeState, listenerModeState, nextSecurityStep } from "../../kafka/security/steps.ts";
import { defaultKafkaVersion, isReleaseBefore, requireKafkaVersionInfo } from "../../kafka/versions.ts";

/**
 * The path of a setting under `kafka-platform:` and its new value. An undefined value removes the setting from the
 * stack file.
 */
export type SettingChange = readonly [path: readonly [string, ...string[]], value: unknown];

export interface ProcedureStep {
  /** Completes both "This step" and "The next step", so it must not refer to another step as the next one. */
  readonly does: string;
  /** What the user must have done when the step starts. It is an instruction, such as "restart all clients". */
  readonly preparation?: string | undefined;
  readonly changes: readonly SettingChange[];
  /** Set if the step cannot be undone. */
  readonly forGood?: true;
}

/** A change that takes several deployments. */
export interface MultiStepProcedure {
  /** The name as typed on the command line, such as `security` or `user/billing`. */
  readonly name: string;
  /** A description of the stack's current stage. */
  readonly now: string;
  /** The stack file values of the current stage. */
  readonly values: readonly SettingChange[];
  /** Whether the procedure has started but not finished. */
  readonly isUnderWay: boolean;
  /** The next step, or undefined if there is nothing to do. */
  readonly forward?: ProcedureStep | undefined;
  readonly back?: ProcedureStep | undefined;
}

/**
 * The security modes from weakest to strongest. If the user specifies no target, the procedure moves to a stronger
 * mode.
 */
const MODES: readonly SecurityMode[] = ["plaintext", "scram", "scram-tls"];
const strongest = (modes: readonly SecurityMode[]): SecurityMode =>
  modes.reduce((best, mode) => (MODES.indexOf(mode) > MODES.indexOf(best) ? mode : best));

/**
 * Lists the procedures that apply to a stack.
 * @param targetMode the security mode to move to. The default is the strongest mode or, if two are open, the stronger
 * of those.
 */
export function listMultiStepProcedures(settings: Settings, targetMode?: SecurityMode): readonly MultiStepProcedure[] {
  return [
    securityProcedure(settings, targetMode),
    ...(usesTls(settings) && settings.certificates.issuer === null ? [caProcedure(settings)] : []),
    ...clientCaProcedures(settings),
    ...(usesSasl(settings) || sectionsWithRestLogin(settings).length > 0 ? [passwordsProcedure(settings)] : []),
    ...(usesSasl(settings) ? userProcedures(settings) : []),
    ...(settings.coordination.mode === "zookeeper"
      ? [kraftProcedure(settings)]
      : [...quorumProcedures(settings), ...controllerProcedures(settings)]),
    upgradeProcedure(settings),
  ];
}

function securityProcedure(settings: Settings, targetMode?: SecurityMode): MultiStepProcedure {
  const open = listenerModeState(settings);
  const { used, alongside } = open;
  const target = targetMode ?? strongest(alongside === null ? MODES : [used.mode, alongside.mode]);
  const isAtTarget = used.mode === target && alongside === null;
  return {
    name: "security",
    now: alongside === null ? used.mode : `${used.mode}, with a second set of listeners for ${alongside.mode}`,
    values: listenerValues(open),
    isUnderWay: alongside !== null,
    forward: isAtTarget ? undefined : listenerStep(open, nextSecurityStep(open, target)),
    back:
      alongside === null
        ? undefined
        : listenerStep(open, nextSecurityStep(open, used.mode === target ? alongside.mode : used.mode)),
  };
}

const listenerValues = ({ used, alongside }: ListenerModeState): SettingChange[] => [
  [["security", "mode"], used.mode],
  ...(["client", "replication", "controller"] as const).map(
    (listener): SettingChange => [["listeners", listener, "port"], used.listeners[listener].port],
  ),
  [["security", "alongside"], alongside],
];

function listenerStep(before: ListenerModeState, { used, alongside }: ListenerModeState): ProcedureStep {
  const ports = ({ client }: ListenerModeState["used"]["listeners"]) => `port ${client.port}`;
  const does =
    used.mode !== before.used.mode
      ? `switches the nodes and the platform to ${used.mode}; clients may use either mode`
      : alongside === null
        ? `closes the listeners for ${before.alongside?.mode ?? ""}: clients that still use them are disconnected`
        : `adds listeners for ${alongside.mode}, for clients on ${ports(alongside.listeners)}`;
  const closesListeners = used.mode === before.used.mode && alongside === null;
  return {
    does,
    ...(closesListeners && {
      preparation: `restart all clients with the settings for ${used.mode}, on ${ports(used.listeners)}`,
    }),
    changes: listenerValues({ used, alongside }),
  };
}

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

const caProcedure = ({ certificates: { authority } }: Settings): MultiStepProcedure =>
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
function clientCaProcedures({ listeners, certificates }: Settings): MultiStepProcedure[] {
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

const passwordsProcedure = (settings: Settings): MultiStepProcedure => {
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

const userProcedures = ({ users: { items } }: Settings): MultiStepProcedure[] =>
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

const STAGE_DESCRIPTIONS: Readonly<Record<MigrationStage, string>> = {
  zookeeper: "removes the controllers again",
  controllers: "starts the KRaft controllers, which wait for the migration",
  "dual-write": "copies the metadata to the controllers, which lead from then on and keep ZooKeeper up to date",
  "brokers-kraft": "restarts the brokers on KRaft",
  kraft: "detaches the controllers from ZooKeeper",
  rollback: "gives the cluster back to ZooKeeper",
  done: "removes ZooKeeper; its volumes stay",
};

/** The metadata is copied only when the stack first reaches dual-write. */
const RETURN_TO_DUAL_WRITE = "restarts the brokers in ZooKeeper mode, while the KRaft controllers keep leading";

const stageValues = (stage: MigrationStage): SettingChange[] => [
  [["coordination", "mode"], stage === "done" ? "kraft" : "zookeeper"],
  [["coordination", "phase"], stage === "done" ? undefined : stage],
];

function kraftProcedure({ coordination }: Settings): MultiStepProcedure {
  const stage = currentMigrationStage(coordination);
  const { forward, back, forGood } = MIGRATION_TRANSITIONS[stage];
  const step = (to: MigrationStage | undefined): ProcedureStep | undefined =>
    to && {
      does: stage === "brokers-kraft" && to === "dual-write" ? RETURN_TO_DUAL_WRITE : STAGE_DESCRIPTIONS[to],
      changes: stageValues(to),
    };
  const next = step(forward);
  return {
    name: "kraft",
    now: formatStageSetting(stage),
    values: stageValues(stage),
    isUnderWay: stage !== "zookeeper",
    forward: next && forGood ? { ...next, forGood } : next,
    back: step(back),
  };
}

/** Returns the procedure that makes the quorum dynamic, or nothing if the Kafka release does not support that. */
function quorumProcedures({ coordination, kafka }: Settings): MultiStepProcedure[] {
  const now = coordination.quorum ?? "static";
  if (!requireKafkaVersionInfo(kafka.version).dynamicQuorum) return [];
  const values: SettingChange[] = [[["coordination", "quorum"], coordination.quorum ?? undefined]];
  if (now === "dynamic") return [{ name: "quorum", now, values, isUnderWay: false }];
  const isPrepared = now === "prepared";
  return [
    {
      name: "quorum",
      now: isPrepared ? "prepared: the voters are recorded in the metadata log" : "static",
      values,
      isUnderWay: isPrepared,
      forward: isPrepared
        ? {
            does: "restarts all nodes, which then read the voters from the metadata log",
            changes: [[["coordination", "quorum"], "dynamic"]],
          }
        : {
            does: "records the voters in the metadata log, so that their number can change",
            changes: [[["coordination", "quorum"], "prepared"]],
            forGood: true,
          },
    },
  ];
}

/**
 * Returns the procedure that moves the quorum from brokers to dedicated controllers, which requires a dynamic quorum.
 */
function controllerProcedures({ coordination, controllers: { mode, joining } }: Settings): MultiStepProcedure[] {
  const isJoining = joining === true;
  if (coordination.quorum !== "dynamic" || (mode === "dedicated" && !isJoining)) return [];
  return [
    {
      name: "controllers",
      now: isJoining ? "dedicated controllers vote, and the brokers still have the controller role" : "combined",
      values: [
        [["controllers", "mode"], mode],
        [["controllers", "joining"], joining],
      ],
      isUnderWay: isJoining,
      forward: {
        does: isJoining
          ? "restarts all nodes, and removes the controller role from the brokers"
          : "starts dedicated controllers, which take over from the brokers",
        changes: [
          [["controllers", "mode"], "dedicated"],
          [["controllers", "joining"], isJoining ? undefined : true],
        ],
      },
    },
  ];
}

/** Upgrades the binaries first and then the metadata version, which cannot be downgraded. */
function upgradeProcedure({
  kafka: { version, metadataVersion },
  coordination: { mode },
}: Settings): MultiStepProcedure {
  const [release, newest] = [requireKafkaVersionInfo(version), defaultKafkaVersion(mode)];
  const level = (name: string) => metadataVersionLevel(name) ?? 0;
  const isBehind = mode === "kraft" && level(metadataVersion) < level(release.metadataVersion);
  const isOlder = isReleaseBefore(version, newest);
  const binaries = (): ProcedureStep => ({
    does: `restarts all nodes on Kafka ${newest}`,
    changes: [
      [["kafka", "version"], newest],
      ...(mode === "kraft" ? [[["kafka", "metadataVersion"], metadataVersion] as SettingChange] : []),
    ],
  });
  const finalise = (): ProcedureStep => ({
    does: `raises the metadata version to ${release.metadataVersion}`,
    changes: [[["kafka", "metadataVersion"], release.metadataVersion]],
    forGood: true,
  });
  return {
    name: "upgrade",
    now: `Kafka ${version}${mode === "kraft" ? `, metadata version ${metadataVersion}` : ""}`,
    values: [
      [["kafka", "version"], version],
      [["kafka", "metadataVersion"], metadataVersion],
    ],
    isUnderWay: isBehind,
    forward: isBehind ? finalise() : isOlder ? binaries() : undefined,
  };
}
