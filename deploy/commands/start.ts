#!/usr/bin/env node
/**
 * `npm start`: from a machine with nothing to a running Kafka. A Kubernetes (this machine's own, or yours by --kubeconfig), a
 * Pulumi engine (yours, fetched or built), `up` of the dev stack, records written and read back, and where to connect. Each part is
 * left as it is where it already runs, so a second start is quick.
 */
import { messageOf } from "../../kafka/values/words.ts";
import "../engine/lightSdk.ts";
import { resolve } from "node:path";
import { Command } from "commander";
import { Listr, type ListrTask } from "listr2";
import { ROUND_TRIP_TOPIC } from "../../kafka/access/platformUsers.ts";
import { beginOwnCluster, type Engine, ensureOwnCluster, type OwnCluster } from "../../local/index.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { illPods } from "../cluster/cluster.ts";
import { type Place, type Platform, placeOf, platformOf, roundTrip } from "../cluster/roundTrip.ts";
import { ResourceFailedError } from "../engine/errors.ts";
import * as operations from "../engine/operations.ts";
import { remediesFor } from "../engine/remedies.ts";
import type { DeployEvent } from "../engine/results.ts";
import { uninterrupted } from "../engine/uninterrupted.ts";
import { lossLines } from "../plan/notices.ts";
import { counts, line } from "../plan/progress.ts";
import { connectionGuide } from "../start/connectionGuide.ts";
import { leftOutText } from "../start/leftOut.ts";
import {
  engineFor,
  engineOptions,
  laterParts,
  missingHere,
  needsOf,
  settingsOf,
  stateFolder,
  targetOf,
} from "../start/local.ts";
import { refreshingIfNeeded } from "../start/refresh.ts";
import { count } from "./arguments.ts";

interface Flags {
  readonly stack: string;
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly topic?: string;
  readonly records: number;
}

/** What the parts hand on to one another. */
interface Context {
  access: ClusterAccess;
  /** This machine's own cluster, where that is used. */
  own: OwnCluster | undefined;
  /** Resolves when pods run there. */
  ready: Promise<void>;
  engine: Engine;
  platform: Platform;
  /** What the pod said that wrote records and read them back; undefined where it failed. */
  records: Promise<string | undefined> | undefined;
}

type StartStep = ListrTask<Context>;

/** Shows lines below the title of the part that is at work. */
const below =
  (task: { output: string }) =>
  (text: string): void => {
    task.output = text;
  };

const begin = performance.now();
const seconds = (): string => ((performance.now() - begin) / 1000).toFixed(1);
let firstRecords = "";
const flags: Flags = new Command("start")
  .description("Bring up a Kubernetes, a Pulumi engine and the dev stack on this machine, and prove that Kafka works.")
  .option("--stack <name>", "stack to bring up", "dev")
  .option("--kubeconfig <path>", "use this cluster in place of this machine's own")
  .option("--context <name>", "context of that kubeconfig; default its current one")
  .option("--topic <name>", "topic to write to and to read from; default one of the platform's own")
  .option("--records <n>", "records to write and read back", count, 10)
  .parse()
  .opts();
const own = flags.kubeconfig === undefined;

/** What stands around the brokers comes after the first record, on a machine's own cluster that has none of it yet. */
const later = own ? laterParts(flags.stack) : [];
/** The stack until then. */
const first = own ? settingsOf(flags.stack, later) : undefined;

const kubernetes: StartStep = {
  title: own ? "Kubernetes on this machine" : "Kubernetes of your kubeconfig",
  // Each way that was tried, and why it was given up.
  rendererOptions: { persistentOutput: true, outputBar: 5 },
  task: async (context, task) => {
    if (flags.kubeconfig !== undefined) {
      context.ready = Promise.resolve();
      context.access = { kubeconfig: resolve(flags.kubeconfig), ...(flags.context ? { context: flags.context } : {}) };
      return;
    }
    // The stack begins while the node still waits for its images.
    const { ready, ...cluster } = await beginOwnCluster(below(task), needsOf(first));
    context.ready = ready;
    context.own = cluster;
    context.access = { kubeconfig: cluster.kubeconfig };
    task.title += `: ${cluster.origin} answers`;
  },
};

const engine: StartStep = {
  title: "Pulumi engine",
  rendererOptions: { persistentOutput: true },
  task: async (context, task) => {
    context.engine = await engineFor(flags.stack, own, below(task));
    task.output = context.engine.describe().join("\n");
  },
};

const { topic = ROUND_TRIP_TOPIC } = flags;
async function proof(access: ClusterAccess, place: Place): Promise<string> {
  const said = await roundTrip(access, place, topic, flags.records);
  firstRecords ||= seconds();
  return said;
}

/** Whether the engine waits for the stack's own verification: all that records need is there, and they need not wait, too. */
const isVerification = (event: DeployEvent): boolean =>
  event.kind === "message" && event.message.urn?.endsWith("::verify-check") === true;

/** Runs the engine; where the cluster fails meanwhile, stops it and tells of that. */
async function onCluster<T>(ready: Promise<void>, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const broken = new AbortController();
  ready.catch(() => {
    broken.abort();
  });
  try {
    return await uninterrupted((signal) => work(AbortSignal.any([signal, broken.signal])));
  } catch (error) {
    if (broken.signal.aborted) await ready;
    throw error;
  }
}

/** Brings the stack up. @param without parts that wait @param dataLoss `allow` spares the preview that looks for it */
const up =
  (without: readonly string[], dataLoss: operations.UpOptions["dataLoss"] = "refuse"): NonNullable<StartStep["task"]> =>
  async (context, task) => {
    const folder = stateFolder(context.access, own);
    const leftOut = context.own ? [...without, ...missingHere(flags.stack, context.own)] : [];
    const show = (text: string | undefined): void => {
      // A provider repeats what it waits for.
      if (text !== undefined && text !== task.output) task.output = text;
    };
    const options = {
      ...engineOptions(flags.stack, context.engine, context.access, folder, own, leftOut),
      target: own ? "--local" : targetOf(context.access),
      create: true,
      dataLoss,
      onEvent: (event: DeployEvent) => {
        if (first && isVerification(event)) {
          context.records ??= proof(context.access, placeOf(first)).catch(() => undefined);
        }
        if (event.kind === "message") show(event.message.text.split("\n")[0]);
        else show(line(event));
      },
    };
    const result = await onCluster(context.ready, (signal) =>
      refreshingIfNeeded((refresh) => operations.up(flags.stack, { ...options, refresh, signal }), show),
    );
    context.platform = platformOf(result.outputs);
    task.title += [`: ${counts(result.changes, false)}`, ...lossLines(result)].join("\n");
  };

const platform: StartStep = { title: `pulumi up of stack ${flags.stack}`, task: up(later) };
const around: StartStep = {
  title: `pulumi up with ${later.join(" and ")}`,
  enabled: later.length > 0,
  task: async (context, task) => {
    await ensureOwnCluster(below(task), needsOf(settingsOf(flags.stack)));
    // The stack is this run's own, and only gets more.
    await up([], "allow")(context, task);
  },
};

const records: StartStep = {
  title: `${flags.records} records written to ${topic} and read back`,
  rendererOptions: { persistentOutput: true },
  task: async (context, task) => {
    task.output = (await context.records) ?? (await proof(context.access, context.platform));
  },
};

const parts = new Listr<Context>([kubernetes, engine, platform, records, around], {
  ctx: {} as Context,
  rendererOptions: { collapseErrors: false, showErrorMessage: false },
});

try {
  const { access, platform, own: cluster } = await parts.run();
  const missing = cluster && leftOutText(flags.stack, missingHere(flags.stack, cluster));
  console.log([connectionGuide(platform, access, flags, own), ...(missing ? ["", missing] : [])].join("\n"));
  console.log(`\n${firstRecords} s to the first records, ${seconds()} s in all.`);
} catch (error) {
  const failed = parts.tasks.find((task) => task.hasFailed());
  console.error(`\nThis part failed: ${failed?.title ?? "start"}\n${messageOf(error)}`);
  const { access } = parts.ctx as Partial<Context>;
  if (error instanceof ResourceFailedError && access) {
    const namespaces = new Set(error.resources.map(({ namespace }) => namespace).filter((name) => name !== undefined));
    for (const name of namespaces) {
      const ill = (await illPods(access, name).catch(() => [])).join("\n\n");
      console.error([ill, ...remediesFor(ill)].join("\n"));
    }
  }
  console.error("\nMend the cause and run `npm start` again: it goes on where it stopped.");
  process.exitCode = 1;
}
