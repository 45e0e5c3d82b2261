/**
 * A platform of one broker that uses the first example in the documentation of client certificates, and a folder in
 * which the commands of that page run.
 */
import { X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import type { SettingsInput } from "../../../components/schema.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { PAGE_CLIENT_NAMESPACE, readPageSettings } from "../pages/clientCertificates.ts";
import { withClusterNames } from "../processes/programs.ts";
import { PlatformUnderTest } from "./platformUnderTest.ts";

export const USER_SECRET = "kafka-client-orders-tls";

export interface DeliveredCertificate {
  readonly files: Readonly<Record<string, string>>;
  readonly certificate: X509Certificate;
  readonly client: KafkaTestClient;
}

export class CertificatePlatform {
  readonly platform: PlatformUnderTest;
  readonly folder = mkdtempSync(join(tmpdir(), "client-certificates-"));

  constructor(platform: PlatformUnderTest) {
    this.platform = platform;
  }

  static async open(name: string, change: SettingsInput = {}): Promise<CertificatePlatform> {
    const base: SettingsInput = { preset: "none", deletionProtection: false, kafka: { replicas: 1 } };
    const platform = await PlatformUnderTest.open(name, deepMergeSettings(base, change));
    platform.keep(readPageSettings("Issue a certificate", { clientNamespace: platform.clientNamespace }));
    return new CertificatePlatform(platform);
  }

  /** Replaces the page's namespaces with those of the test. */
  localize(text: string): string {
    const { clientNamespace, stack } = this.platform;
    return text
      .replaceAll(PAGE_CLIENT_NAMESPACE, clientNamespace)
      .replaceAll("-n kafka ", `-n ${stack.namespace} `)
      .replaceAll(".kafka.svc.", `.${stack.namespace}.svc.`);
  }

  /** Runs shell commands in the folder, where the cluster's names resolve, and returns their standard output. */
  run(script: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
    const cache = cacheFolder();
    return withClusterNames("bash", ["-euo", "pipefail", "-c", `cd "$FOLDER"\n${this.localize(script)}`], {
      FOLDER: this.folder,
      PATH: [process.env["PATH"] ?? "", dirname(findKubectl(cache))].join(delimiter),
      KUBECONFIG: embeddedClusterPaths(cache).kubeconfig,
      ...env,
    });
  }

  /** Returns the content of a user's Secret in the client namespace. */
  async delivered(name = USER_SECRET): Promise<DeliveredCertificate> {
    const { pods, clientNamespace: namespace } = this.platform;
    const { data = {} } = await pods.core.readNamespacedSecret({ name, namespace });
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    const tls = { ca: text("ca.crt"), cert: text("tls.crt"), key: text("tls.key") };
    return {
      files: Object.fromEntries(Object.keys(data).map((key) => [key, text(key)])),
      certificate: new X509Certificate(tls.cert),
      client: { brokers: text("bootstrap.servers").split(","), tls, tlsServerName: true },
    };
  }

  async close(): Promise<void> {
    rmSync(this.folder, { recursive: true });
    await this.platform.close();
  }
}
