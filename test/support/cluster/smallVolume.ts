/** A PersistentVolume of a real size of its own: those of the embedded cluster are folders on this machine's disk. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  CoreV1Api,
  type KubeConfig,
  StorageV1Api,
  type V1PersistentVolume,
  type V1StorageClass,
} from "@kubernetes/client-node";
import { runHostCommand } from "../../../local/run.ts";

const WRITE = "dd if=/dev/zero bs=4096 count=1000000 status=none >> filler 2> /dev/null";

export class SmallVolume {
  /** Its own, and that of its StorageClass, which makes no other. */
  readonly name: string;
  readonly #core: CoreV1Api;
  readonly #classes: StorageV1Api;
  readonly #folder: string;
  #filling: ChildProcess | undefined;

  private constructor(kubeconfig: KubeConfig, name: string, folder: string) {
    this.#core = kubeconfig.makeApiClient(CoreV1Api);
    this.#classes = kubeconfig.makeApiClient(StorageV1Api);
    this.name = name;
    this.#folder = folder;
  }

  /** @param size as both Kubernetes and `truncate` have it, e.g. `400Mi` */
  static async create(kubeconfig: KubeConfig, name: string, size: string): Promise<SmallVolume> {
    const volume = new SmallVolume(kubeconfig, name, mkdtempSync(join(tmpdir(), "small-volume-")));
    const { path } = volume;
    chmodSync(volume.#folder, 0o755);
    mkdirSync(path);
    await runHostCommand("truncate", ["--size", `${size}B`, volume.#image]);
    await runHostCommand("mkfs.ext4", ["-q", "-m", "0", volume.#image]);
    await runHostCommand("mount", ["-o", "loop", volume.#image, path]);
    chmodSync(path, 0o777);
    await volume.#remove();
    const kind: unknown = {
      metadata: { name },
      provisioner: "kubernetes.io/no-provisioner",
      allowVolumeExpansion: true,
    };
    const body: unknown = {
      metadata: { name },
      spec: {
        capacity: { storage: size },
        accessModes: ["ReadWriteOnce"],
        storageClassName: name,
        persistentVolumeReclaimPolicy: "Retain",
        hostPath: { path, type: "Directory" },
      },
    };
    await volume.#classes.createStorageClass({ body: kind as V1StorageClass });
    await volume.#core.createPersistentVolume({ body: body as V1PersistentVolume });
    return volume;
  }

  /** Where it is mounted on this machine. */
  get path(): string {
    return join(this.#folder, "mounted");
  }

  get #image(): string {
    return join(this.#folder, "image");
  }

  /**
   * Fills it.
   * @param keepsFull whether whatever becomes free is taken at once, as by the other partitions of a large broker
   */
  async fill(keepsFull: boolean): Promise<void> {
    const script = keepsFull ? `while :; do ${WRITE}; sleep 0.02; done` : WRITE;
    this.#filling = spawn("sh", ["-c", script], { cwd: this.path, stdio: "ignore" });
    if (keepsFull) while ((await this.#free()) > 0) await sleep(100);
    else await once(this.#filling, "exit");
  }

  /** Leaves it as full as it is, and what becomes free to others. */
  async stopFilling(): Promise<void> {
    if (!this.#filling || this.#filling.exitCode !== null) return;
    const ended = once(this.#filling, "exit");
    this.#filling.kill("SIGKILL");
    await ended;
    this.#filling = undefined;
  }

  /** Has room for a claim that asks for more, as after a provisioner has seen to it: what filled it goes, as no file system grows here. */
  async grow(claim: { readonly name: string; readonly namespace: string }): Promise<void> {
    const { spec } = await this.#core.readNamespacedPersistentVolumeClaim(claim);
    rmSync(join(this.path, "filler"));
    const value = spec?.resources?.requests?.["storage"];
    const body = [{ op: "replace", path: "/status/capacity/storage", value }];
    await this.#core.patchNamespacedPersistentVolumeClaimStatus({ ...claim, body });
  }

  async close(): Promise<void> {
    await this.stopFilling();
    await this.#remove();
    await runHostCommand("umount", ["--lazy", this.path]);
    rmSync(this.#folder, { recursive: true });
  }

  /** KiB. */
  async #free(): Promise<number> {
    return Number((await runHostCommand("df", ["--output=avail", this.path])).trim().split("\n")[1]);
  }

  async #remove(): Promise<void> {
    const { name } = this;
    await this.#core.deletePersistentVolume({ name }).catch(() => undefined);
    await this.#classes.deleteStorageClass({ name }).catch(() => undefined);
  }
}
