/**
 * Platforms that many files use, one at a time: each is brought up when the first file that uses it begins, and taken away when
 * one that uses another begins or none is left. Files of one platform therefore lie in one folder, and run in one process.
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
  /** Fails with its reason for every file, so that none waits for it again. */
  readonly ready: Promise<void>;
}

let running: Running | undefined;

/**
 * Has the tests of a block run against a platform. It is as its settings say when they begin; what they change is taken back
 * before the next file, but for topics and records, and for what they `keep`.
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

// Outside of every block it runs once, after the last file.
after(async function () {
  this.timeout(600_000);
  await takeAway();
});
