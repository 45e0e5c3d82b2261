/**
 * Lists the changes that take several deployments, and the next step of each. A step consists of stack file values that
 * the change rules accept.
 */

import { sectionsWithRestLogin } from "../../components/connect/config/restLogin.ts";
import type { Settings } from "../../components/settings.ts";
import { type SecurityMode, usesSasl, usesTls } from "../../kafka/security/modes.ts";
import { type ListenerModeState, listenerModeState, nextSecurityStep } from "../../kafka/security/steps.ts";
import { controllerProcedures, kraftProcedure, quorumProcedures, upgradeProcedure } from "./migrations.ts";
import type { MultiStepProcedure, ProcedureStep, SettingChange } from "./procedure.ts";
import { caProcedure, clientCaProcedures, passwordsProcedure, userProcedures } from "./rotations.ts";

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
