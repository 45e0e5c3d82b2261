/** The program of test/endurance/twoPlatforms.test.ts: one platform by the function, one by the class with a provider and a parent. */
import { readFileSync } from "node:fs";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { KafkaPlatform, kafkaPlatform, type SettingsInput } from "../../../index.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";

/** What the variable VARIANT says, as JSON. */
export interface Variant {
  /** Of both. */
  readonly settings: SettingsInput;
  readonly east?: SettingsInput;
  readonly west?: SettingsInput;
  readonly westName?: string;
}

/** It returns nothing: the records of the last `up` are not in the stack's outputs. */
export default async (): Promise<void> => {
  const { settings, east = {}, west = {}, westName = "west" } = JSON.parse(process.env["VARIANT"] ?? "") as Variant;
  const base = deepMergeSettings(settings, { clients: { namespaces: { selfmonitor: null } } });
  const provider = new k8s.Provider("own", {
    kubeconfig: pulumi.secret(readFileSync(process.env["KUBECONFIG"] ?? "", "utf8")),
  });
  const parent = new pulumi.ComponentResource("test:index:Region", "region");
  const namespace = { name: pulumi.output("test-west") };
  new KafkaPlatform(westName, { ...deepMergeSettings(base, west), namespace }, { parent, providers: [provider] });
  await kafkaPlatform({ ...deepMergeSettings(base, east), namespace: { name: "test-east" } }, { name: "east" });
};
