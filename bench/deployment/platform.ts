/** Provides an empty stack of one checkout on the local cluster, and deletes everything that it has deployed afterwards. */
import type { CoreV1Api } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { PlatformUnderTest } from "../../test/support/cluster/platformUnderTest.ts";
import { allowLeaseDeletion } from "../../test/support/engine/leaseDeletion.ts";
import type { Checkout } from "../release.ts";
import { type RecordEvent, type Stop, watchPodsAndJobs, watchSecrets } from "../roll/observers.ts";
import type { TimelineEvent } from "../roll/round.ts";
import { withTemporaryFolder } from "../tools.ts";
import { createCommandStack } from "./commandStack.ts";
import type { Effect } from "./effects.ts";
import { type Login, readLogin, USER_SECRET } from "./login.ts";
import type { Namespaces } from "./settings.ts";
import { timeUp, type UpTimes } from "./timedUp.ts";

export interface BenchPlatform {
  readonly namespaces: Namespaces;
  readonly core: CoreV1Api;
  /** A temporary folder. */
  readonly folder: string;
  /** Runs a preview that is not measured, so that the checkout has bundled its agent and filled its caches. */
  warmUp(settings: SettingsInput): Promise<void>;
  /** Runs `npx kafka-platform up --yes`, and prints its timeline. */
  up(title: string, settings: SettingsInput, effect?: Effect): Promise<UpTimes>;
  /** @throws Error as long as the user's Secret does not exist */
  readLogin(): Promise<Login>;
  /** Registers work that must be done before the platform is deleted. */
  onClose(stop: Stop): void;
}

/** Only one platform runs at a time, so that the brokers of one checkout take no CPU time from the other. */
export function withBenchPlatform<T>(
  checkout: Checkout,
  log: (line: string) => void,
  work: (platform: BenchPlatform) => Promise<T>,
): Promise<T> {
  return withTemporaryFolder(async (folder) => {
    const cleanups: (() => unknown)[] = [];
    try {
      const stack = await createCommandStack({ name: "bench-edit", checkout, folder, usesNpx: true });
      cleanups.push(() => {
        stack.remove();
      });
      const platform = await PlatformUnderTest.open("edit", {});
      cleanups.push(() => platform.close());
      const { kubeconfig, namespace, core } = platform.stack;
      const namespaces = { platform: namespace, clients: platform.clientNamespace };
      const events: TimelineEvent[] = [];
      const record: RecordEvent = (kind, subject) => {
        events.push({ at: Date.now(), kind, subject });
      };
      cleanups.push(await allowLeaseDeletion(kubeconfig));
      cleanups.push(await watchPodsAndJobs(kubeconfig, namespace, record));
      for (const watched of Object.values(namespaces)) cleanups.push(await watchSecrets(kubeconfig, watched, record));
      return await work({
        namespaces,
        core,
        folder,
        async warmUp(settings) {
          await stack.preview(settings, () => undefined);
        },
        up(title, settings, effect) {
          log(`${title}, ${checkout.name}`);
          return timeUp({ run: (onOutput) => stack.up(settings, onOutput), effect, events }, log);
        },
        async readLogin() {
          // The watch is asked first, because polling the API server would slow the deployment down.
          const secret = `${namespaces.clients}/${USER_SECRET}`;
          if (!events.some(({ subject }) => subject === secret)) throw new Error(`there is no Secret ${secret}`);
          return await readLogin(platform);
        },
        onClose: (stop) => cleanups.push(stop),
      });
    } finally {
      for (const cleanup of cleanups.toReversed()) {
        try {
          await cleanup();
        } catch (error) {
          log(`cleanup failed: ${String(error)}`);
        }
      }
    }
  });
}
