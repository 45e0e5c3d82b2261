/** Keeps a pipeline or an operator from deploying while somebody has paused the stack to work on its objects. */
import { PAUSE_CONFIG_MAP_NAME, PAUSE_REASON_KEY } from "../../components/repair/names.ts";
import type { Settings } from "../../components/settings.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { getErrorMessage, printable } from "../../kafka/values/messageText.ts";
import { getField } from "../apiServer/fieldValues.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";
import { isSwitchedOn, PAUSED_RULE_ID, WHILE_PAUSED_ENV } from "./switches.ts";

/** Returns the reason of the pause, or undefined if the stack is not paused. */
export type PauseLookup = (settings: Settings) => Promise<string | undefined>;

export const findPauseInCluster: PauseLookup = async ({ kubernetes, namespace }) => {
  const { core } = await loadKubernetesClient(kubernetes);
  try {
    const { data } = await core.readNamespacedConfigMap({ name: PAUSE_CONFIG_MAP_NAME, namespace: namespace.name });
    return data?.[PAUSE_REASON_KEY] ?? "";
  } catch (error) {
    if (getField(error, "code") === 404) return undefined;
    throw error;
  }
};

const DEPLOY_ANYWAY = `to deploy anyway, add --while-paused, or set ${WHILE_PAUSED_ENV}=true for \`pulumi up\``;

export async function findPauseProblems(
  settings: Settings,
  findPause: PauseLookup,
  { stack, isPreview }: { readonly stack: string; readonly isPreview: boolean },
): Promise<SettingsProblem[]> {
  const isGuarded = settings.unattended && !isSwitchedOn(WHILE_PAUSED_ENV);
  const problem = {
    rule: PAUSED_RULE_ID,
    severity: isGuarded && !isPreview ? "error" : "warning",
    path: `ConfigMap ${PAUSE_CONFIG_MAP_NAME}`,
    expected: "a stack that is not paused",
  } as const;
  try {
    const reason = await findPause(settings);
    if (reason === undefined) return [];
    const consequence = isGuarded ? "it is unattended, so a deployment is refused" : "a deployment may undo that work";
    return [
      {
        ...problem,
        message: `Somebody has paused the stack to work on it (${printable(reason) || "no reason given"}), and ${consequence}.`,
        found: "a pause",
        remedy: `when that work is done, run \`${commandLine(`resume ${stack}`)}\`${isGuarded ? `; ${DEPLOY_ANYWAY}` : ""}`,
      },
    ];
  } catch (error) {
    if (!isGuarded) return [];
    return [
      {
        ...problem,
        message: "The stack may be paused, because the API server did not answer the query for a pause.",
        found: getErrorMessage(error),
        remedy: `check that the deployer may read ConfigMaps in namespace ${settings.namespace.name}; ${DEPLOY_ANYWAY}`,
      },
    ];
  }
}
