/**
 * Platforms that several test files share. Only one platform runs at a time. It is deployed when the first file that
 * uses it starts, and is removed when a file needs another platform or the last file has finished. The files of one
 * platform must therefore be in one folder and run in one process.
 */
import type { SettingsInput } from "../../../components/schema.ts";
import { PlatformUnderTest } from "./platformUnderTest.ts";

export interface SharedPlatform {
  readonly name: string;
  readonly settings: () => SettingsInput;
}

interface Running {
  readonly name: string;
  readonly platform: Promise<PlatformUnderTest>;
  /** The first deployment. If it fails, every file gets the same error and does not wait for another attempt. */
  readonly ready: Promise<void>;
}

let running: Running | undefined;

/**
 * Runs the tests of a `describe` block against a shared platform, which matches its settings when the tests begin.
 * Settings that the tests change are reverted before the next file, unless the tests `keep` them. Topics and records
 * are not reverted.
 */
export function usePlatform({ name, settings }: SharedPlatform): () => PlatformUnderTest {
  let platform: PlatformUnderTest | undefined;
  before(async () => {
    if (running?.name !== name) {
      await takeAway();
      const opened = PlatformUnderTest.open(name, settings());
      running = { name, platform: opened, ready: opened.then((one) => one.settle()) };
    }
    await running.ready;
    platform = await running.platform;
    await platform.settle();
  });
  return () => {
    if (platform === undefined) throw new Error(`platform ${name} is used before its tests begin`);
    return platform;
  };
}

async function takeAway(): Promise<void> {
  const last = running;
  running = undefined;
  await last?.ready.catch(() => undefined);
  await (await last?.platform.catch(() => undefined))?.close();
}

// This hook is outside any `describe`, so it runs once, after the last file.
after(async function () {
  this.timeout(600_000);
  await takeAway();
});
