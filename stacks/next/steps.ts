/**
 * Changes that take several `up`s, and the step that each of them may take next: what the change rules accept, as values that can be
 * written into a stack file.
 */

import { nextStates } from "../../components/certificates/caRotation.ts";
import type { Settings } from "../../components/settings.ts";
import { nextPasswords } from "../../kafka/access/platformLogins.ts";
import { STEPS, type Stage, stageOf, stageSetting } from "../../kafka/coordination.ts";
import { metadataLevel } from "../../kafka/features.ts";
import { encrypts, logsIn, passwordsOf, type SecurityMode } from "../../kafka/security/modes.ts";
import { generationSuffix, type Rollover, rotationText } from "../../kafka/security/rotation.ts";
import { nextStep, type Open, openOf } from "../../kafka/security/steps.ts";
import { defaultVersion, requireVersion } from "../../kafka/versions.ts";

/** A setting below `kafka-platform:` and its value; undefined takes it out of the stack file. */
export type Change = readonly [path: readonly [string, ...string[]], value: unknown];

export interface Step {
  /** What the `up` with it does. */
  readonly does: string;
  readonly changes: readonly Change[];
  /** There is no step back from it. */
  readonly forGood?: true;
}

/** One change that takes several `up`s. */
export interface Procedure {
  /** As it is typed: `security`, `user/billing`. */
  readonly name: string;
  /** Where the stack is. */
  readonly now: string;
  /** Whether it has begun and not ended. */
  readonly isUnderWay: boolean;
  /** Undefined where there is nothing to do. */
  readonly forward?: Step | undefined;
  readonly back?: Step | undefined;
}

/** From the weakest to the strongest: where somebody names no mode, the way leads up. */
const MODES: readonly SecurityMode[] = ["plaintext", "scram", "scram-tls"];
const strongest = (modes: readonly SecurityMode[]): SecurityMode =>
  modes.reduce((one, other) => (MODES.indexOf(other) > MODES.indexOf(one) ? other : one));

/** @param towards security mode that is wanted; default the strongest, or of two that are open the stronger one */
export function procedures(settings: Settings, towards?: SecurityMode): readonly Procedure[] {
  return [
    security(settings, towards),
    ...(encrypts(settings) && settings.certificates.issuer === null ? [ca(settings)] : []),
    ...(logsIn(settings) ? [passwords(settings), ...users(settings)] : []),
    ...(settings.coordination.mode === "zookeeper"
      ? [kraft(settings)]
      : [...quorum(settings), ...controllers(settings)]),
    upgrade(settings),
  ];
}

function security(settings: Settings, towards?: SecurityMode): Procedure {
  const open = openOf(settings);
  const { used, alongside } = open;
  const target = towards ?? strongest(alongside === null ? MODES : [used.mode, alongside.mode]);
  const isThere = used.mode === target && alongside === null;
  return {
    name: "security",
    now: alongside === null ? used.mode : `${used.mode}, with additional listeners for ${alongside.mode}`,
    isUnderWay: alongside !== null,
    forward: isThere ? undefined : opening(open, nextStep(open, target)),
    back:
      alongside === null ? undefined : opening(open, nextStep(open, used.mode === target ? alongside.mode : used.mode)),
  };
}

function opening(before: Open, { used, alongside }: Open): Step {
  const ports = ({ client }: Open["used"]["listeners"]) => `port ${client.port}`;
  const does =
    used.mode !== before.used.mode
      ? `nodes and the platform use ${used.mode}; clients may use either`
      : alongside === null
        ? `closes the listeners for ${before.alongside?.mode ?? ""}: clients that still use them are disconnected`
        : `adds listeners for ${alongside.mode}, for clients on ${ports(alongside.listeners)}`;
  return {
    does,
    changes: [
      [["security", "mode"], used.mode],
      ...(["client", "replication", "controller"] as const).map(
        (listener): Change => [["listeners", listener, "port"], used.listeners[listener].port],
      ),
      [["security", "alongside"], alongside],
    ],
  };
}

/** Three steps by which a CA or a password takes over from the one before. */
function rollover<State extends Rollover<string>>(
  name: string,
  path: Change[0],
  {
    now,
    next,
    does,
  }: { readonly now: State; readonly next: readonly State[]; readonly does: Readonly<Record<string, string>> },
): Procedure {
  const step = (state: State | undefined): Step | undefined =>
    state && {
      does: does[state.rotation] ?? "",
      changes: [[path, { generation: state.generation, rotation: state.rotation }]],
      ...(state.rotation === "done" && state.generation === now.generation ? { forGood: true as const } : {}),
    };
  const [forward, back] = next;
  return {
    name,
    now: rotationText(now),
    isUnderWay: now.rotation !== "done",
    forward: step(forward),
    back: step(back),
  };
}

const ca = ({ certificates: { authority } }: Settings): Procedure =>
  rollover("ca", ["certificates", "authority"], {
    now: authority,
    next: nextStates(authority),
    does: {
      trust: "creates another CA, which all nodes and clients trust too",
      sign: "issues the nodes' certificates by the new CA",
      done: "removes the other CA: clients must have the newer ca.crt",
    },
  });

const passwords = (settings: Settings): Procedure => {
  const now = passwordsOf(settings);
  return rollover("passwords", ["security", "platformPasswords"], {
    now,
    next: nextPasswords(now),
    does: {
      trust: "creates new passwords for the platform's own users; those in use stay valid",
      use: "makes nodes and Jobs use the new passwords",
      done: "revokes the other passwords",
    },
  });
};

const users = ({ users: { items } }: Settings): Procedure[] =>
  Object.entries(items)
    // A team's are in the team's own file.
    .filter(([, { state, team }]) => state === "present" && team === undefined)
    .map(([user, { credential }]) => {
      const { generation, keepPrevious } = credential;
      const set = (value: typeof credential): Change[] => [[["users", "items", user, "credential"], value]];
      return {
        name: `user/${user}`,
        now: `password${generationSuffix(generation)}${keepPrevious ? ", the former one is still valid" : ""}`,
        isUnderWay: keepPrevious,
        forward: keepPrevious
          ? {
              does: "revokes the former password: clients must have the newer Secret",
              changes: set({ generation, keepPrevious: false }),
              forGood: true,
            }
          : {
              does: "creates a new password; the former one stays valid",
              changes: set({ generation: generation + 1, keepPrevious: true }),
            },
      };
    });

const DOES: Readonly<Record<Stage, string>> = {
  zookeeper: "removes the controllers again",
  controllers: "starts the KRaft controllers, which wait",
  "dual-write": "copies the metadata to the controllers, which lead from then on and keep ZooKeeper up to date",
  "brokers-kraft": "restarts the brokers on KRaft",
  kraft: "detaches the controllers from ZooKeeper",
  rollback: "gives the cluster back to ZooKeeper",
  done: "removes ZooKeeper; its volumes stay",
};

function kraft({ coordination }: Settings): Procedure {
  const stage = stageOf(coordination);
  const { forward, back, forGood } = STEPS[stage];
  const step = (to: Stage | undefined): Step | undefined =>
    to && {
      does: DOES[to],
      changes: [
        [["coordination", "mode"], to === "done" ? "kraft" : "zookeeper"],
        [["coordination", "phase"], to === "done" ? undefined : to],
      ],
    };
  const next = step(forward);
  return {
    name: "kraft",
    now: stageSetting(stage),
    isUnderWay: stage !== "zookeeper",
    forward: next && forGood ? { ...next, forGood } : next,
    back: step(back),
  };
}

/** None where the release does not let voters change. */
function quorum({ coordination, kafka }: Settings): Procedure[] {
  const now = coordination.quorum ?? "static";
  if (!requireVersion(kafka.version).dynamicQuorum) return [];
  if (now === "dynamic") return [{ name: "quorum", now, isUnderWay: false }];
  const isPrepared = now === "prepared";
  return [
    {
      name: "quorum",
      now: isPrepared ? "the metadata log knows its voters" : "static",
      isUnderWay: isPrepared,
      forward: isPrepared
        ? {
            does: "restarts all nodes, which ask the metadata log for the voters",
            changes: [[["coordination", "quorum"], "dynamic"]],
          }
        : {
            does: "has the metadata log know its voters, so that their number can change",
            changes: [[["coordination", "quorum"], "prepared"]],
            forGood: true,
          },
    },
  ];
}

/** From brokers that vote to controllers of their own, where the voters can change. */
function controllers({ coordination, controllers: { mode, joining } }: Settings): Procedure[] {
  const isJoining = joining === true;
  if (coordination.quorum !== "dynamic" || (mode === "dedicated" && !isJoining)) return [];
  return [
    {
      name: "controllers",
      now: isJoining ? "dedicated controllers vote; brokers are controllers, too" : "combined",
      isUnderWay: isJoining,
      forward: {
        does: isJoining
          ? "restarts all nodes; brokers are brokers alone from then on"
          : "starts dedicated controllers, which take over from the brokers",
        changes: [
          [["controllers", "mode"], "dedicated"],
          [["controllers", "joining"], isJoining ? undefined : true],
        ],
      },
    },
  ];
}

/** Binaries first, then the metadata version, which has no way back. */
function upgrade({ kafka: { version, metadataVersion }, coordination: { mode } }: Settings): Procedure {
  const [own, newest] = [requireVersion(version), defaultVersion(mode)];
  const level = (of: string) => metadataLevel(of) ?? 0;
  const isBehind = mode === "kraft" && level(metadataVersion) < level(own.metadataVersion);
  const isOlder = version.localeCompare(newest, "en", { numeric: true }) < 0;
  const binaries = (): Step => ({
    does: `restarts all nodes on Kafka ${newest}`,
    changes: [
      [["kafka", "version"], newest],
      ...(mode === "kraft" ? [[["kafka", "metadataVersion"], metadataVersion] as Change] : []),
    ],
  });
  const finalise = (): Step => ({
    does: `raises the metadata version to ${own.metadataVersion}`,
    changes: [[["kafka", "metadataVersion"], own.metadataVersion]],
    forGood: true,
  });
  return {
    name: "upgrade",
    now: `Kafka ${version}${mode === "kraft" ? `, metadata version ${metadataVersion}` : ""}`,
    isUnderWay: isBehind,
    forward: isBehind ? finalise() : isOlder ? binaries() : undefined,
  };
}
