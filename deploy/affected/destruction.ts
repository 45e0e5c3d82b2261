/** Finds out who is affected by `destroy`, which runs no program and therefore relies on the stack's state. */
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { listPlatformProviders } from "../../stacks/ownership/footprint.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import {
  type AppliedSettings,
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  toAppliedSettings,
} from "../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput, parseFinishedUpdateRecord } from "../../stacks/state/formats.ts";
import { isFinishedStashUrn } from "../../stacks/state/read.ts";
import { withBrokerClient } from "../cluster/direct/brokerClient.ts";
import { resolveStackAccess } from "../cluster/stackAccess.ts";
import { type ExportedState, exportStackState, providerAccess } from "../engine/clusterGuard.ts";
import { escVariables } from "../engine/esc.ts";
import { findClientsOfAllTopics } from "./allTopics.ts";
import { type AffectedOptions, lookupTimeoutMs, withDeadline } from "./find.ts";
import { asSentence, brokerClientOptions } from "./lookup.ts";
import { createOwnerLookup } from "./owners.ts";
import type { Affected } from "./result.ts";

/** This is shorter than for a preview, because stacks are often destroyed when their brokers no longer respond. */
const DEFAULT_TIMEOUT_SECONDS = 5;

/** Returns undefined if no deployment of the stack has finished. It never fails and changes nothing. */
export async function findAffectedByDestroy(
  name: string,
  stack: Pick<Stack, "exportStack">,
  options: AffectedOptions,
): Promise<Affected | undefined> {
  const begin = Date.now();
  const deployed = await exportStackState(stack)
    .then(findDeployedPlatform)
    .catch(() => undefined);
  if (deployed === undefined) return undefined;
  const timeoutMs = lookupTimeoutMs({ lookupSeconds: options.lookupSeconds ?? DEFAULT_TIMEOUT_SECONDS });
  const { notes, ...found } = await withDeadline(timeoutMs, options.signal, async (signal) => {
    if (timeoutMs <= 0) throw new Error("The lookup is switched off.");
    const running = restoreSettings(name, deployed.applied, options);
    // `destroy` acts on the cluster of the stored provider, whatever the stack file specifies by now.
    const env = { ...process.env, ...options.env, ...(await escVariables(name, options)) };
    const access = providerAccess(deployed.provider, env, options.workDir ?? PROJECT_ROOT);
    const settings = { running, planned: running, ownerOf: createOwnerLookup(running) };
    return withBrokerClient(
      { access, settings: running },
      (client) => findClientsOfAllTopics(client, settings),
      brokerClientOptions({ timeoutMs, signal }),
    );
  }).catch((error: unknown) => ({
    clients: [],
    isComplete: false,
    notes: [`The clients could not be checked. ${asSentence(getErrorMessage(error))}`],
  }));
  return {
    changes: [{ kind: "topic-deleted", subject: "*", title: "All topics become unavailable", ...found }],
    notes,
    checkedAt: new Date(begin).toISOString(),
    seconds: Math.round((Date.now() - begin) / 100) / 10,
  };
}

interface DeployedPlatform {
  readonly applied: AppliedSettingsByPath;
  readonly provider: ExportedState["resources"][string]["inputs"];
}

function findDeployedPlatform(state: ExportedState): DeployedPlatform | undefined {
  const platform = listPlatformProviders(state).find(({ name }) => name === undefined);
  const finished = Object.values(state.resources).find(({ urn }) => isFinishedStashUrn(urn));
  // The first two releases stored the settings only in the output.
  const applied =
    parseFinishedUpdateRecord(finished?.inputs?.["input"])?.settings ??
    parseAppliedOutput(state.outputs["appliedShape"]);
  return platform && applied && { applied, provider: state.resources[platform.urn]?.inputs };
}

/** The stack file supplies the settings that an earlier release did not store. */
function restoreSettings(stack: string, applied: AppliedSettingsByPath, options: AffectedOptions): AppliedSettings {
  try {
    return toAppliedSettings(addSettingsMissingFromState(applied, resolveStackAccess(stack, options).settings));
  } catch {
    // `destroy` also works if the stack file is invalid.
    return toAppliedSettings(applied);
  }
}
