/** A PersistentVolume with a real size limit. The local cluster's usual volumes are folders on this machine's disk. */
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
  /** The name of the PersistentVolume and of its StorageClass, which provisions no other volumes. */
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

  /** @param size a quantity that both Kubernetes and `truncate` understand, such as `400Mi` */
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

  /** The volume's mount point on this machine. */
  get path(): string {
    return join(this.#folder, "mounted");
  }

  get #image(): string {
    return join(this.#folder, "image");
  }

  /**
   * Fills the volume.
   * @param keepsFull whether to use up any freed space immediately, as the other partitions of a large broker would
   */
  async fill(keepsFull: boolean): Promise<void> {
    const script = keepsFull ? `while :; do ${WRITE}; sleep 0.02; done` : WRITE;
    this.#filling = spawn("sh", ["-c", script], { cwd: this.path, stdio: "ignore" });
    if (keepsFull) while ((await this.#free()) > 0) await sleep(100);
    else await once(this.#filling, "exit");
  }

  /** Stops writing. The filler file remains, but other processes can use any space that becomes free. */
  async stopFilling(): Promise<void> {
    if (!this.#filling || this.#filling.exitCode !== null) return;
    const ended = once(this.#filling, "exit");
    this.#filling.kill("SIGKILL");
    await ended;
    this.#filling = undefined;
  }

  /**
   * Simulates a provisioner that expands the volume to the size that the claim requests. The file system does not grow,
   * so the filler file is deleted instead.
   */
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

  /** Returns the free space in KiB. */
  async #free(): Promise<number> {
    return Number((await runHostCommand("df", ["--output=avail", this.path])).trim().split("\n")[1]);
  }

  async #remove(): Promise<void> {
    const { name } = this;
    await this.#core.deletePersistentVolume({ name }).catch(() => undefined);
    await this.#classes.deleteStorageClass({ name }).catch(() => undefined);
  }
}
