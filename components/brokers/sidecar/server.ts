/** The sidecar's answers over HTTP: to whoever asks, and to its own pod alone. */
import type { Server } from "node:net";
import { SIDECAR } from "../sidecarContract.ts";
import type { Gate } from "./gate.ts";
import { type Answer, answering } from "./http.ts";
import type { Readiness } from "./readiness.ts";

export interface SidecarState {
  readonly readiness: Readiness;
  readonly gate: Gate;
  readonly serving: () => Promise<boolean>;
  /** Whether this container was told to stop, as all of a pod that is deleted are. */
  readonly leaving: () => boolean;
  /** Resolves when it is known whether the stopping server waits for a quorum that is gone. */
  readonly isQuorumGone: () => Promise<boolean>;
}

/** By path. */
type Answers = Readonly<Record<string, () => Answer | Promise<Answer>>>;

const well = (text: string): Answer => ({ status: 200, text });
const ill = (text: string): Answer => ({ status: 503, text });

const ALIVE: Answers = { [SIDECAR.paths.live]: () => well("alive\n") };

/** While the node's properties are not written yet: no server runs that could be asked, or that a stop could harm. */
const BEFORE: Answers = {
  ...ALIVE,
  [SIDECAR.paths.ready]: () => ill("the node is not prepared yet\n"),
  [SIDECAR.paths.state]: () => ill(""),
};
const GATE_BEFORE: Answers = { [SIDECAR.paths.gate]: () => well("no server runs yet\n") };

type CurrentParts = () => SidecarState | undefined;

/**
 * For the kubelet and peers; asking changes nothing. Not listening yet.
 * @param sidecar undefined for as long as the node is not prepared
 */
export const openServer = (sidecar: CurrentParts): Server => serverOf(sidecar, answersOf, BEFORE);

/** For the hook before the stop: whoever asks it has this node, and so its peers, take it for one that is to stop. */
export const gateServer = (sidecar: CurrentParts): Server => serverOf(sidecar, gateAnswers, GATE_BEFORE);

const serverOf = (sidecar: CurrentParts, answersNow: (now: SidecarState) => Answers, before: Answers): Server =>
  answering((path) => {
    const now = sidecar();
    const answers = now ? answersNow(now) : before;
    const answer = Object.hasOwn(answers, path) ? answers[path] : undefined;
    return answer?.() ?? { status: 404, text: `expected one of ${Object.keys(answers).join(", ")}\n` };
  });

const answersOf = ({ readiness, gate, serving, leaving }: SidecarState): Answers => ({
  ...ALIVE,
  [SIDECAR.paths.ready]: () =>
    readiness.reasons.length === 0 ? well("ready\n") : ill(`${readiness.reasons.join("\n")}\n`),
  [SIDECAR.paths.state]: async () => {
    // One that takes no connection now is none to rely on, whatever keeps it.
    const up = await serving().catch(() => false);
    const state = gate.state();
    // A container that has failed has no hook before its stop, and peers that stop as well would wait for this node.
    const stopping = state.stopping || (leaving() && !up);
    return well(JSON.stringify({ ...state, stopping, serving: up }));
  },
});

const gateAnswers = ({ gate, isQuorumGone }: SidecarState): Answers => ({
  [SIDECAR.paths.gate]: async () => well(`${await gate.enter()}\n`),
  // 200 tells ../start/shell/combined.sh to kill the stopping server.
  "/quorum-gone": async () => ((await isQuorumGone()) ? well("gone\n") : ill("the server has stopped\n")),
});
