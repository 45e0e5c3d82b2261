/**
 * The program of test/endurance/twoPlatforms.test.ts. It creates one platform with the function `kafkaPlatform`, and
 * another with the class `KafkaPlatform`, an explicit provider and a parent.
 */
import { readFileSync } from "node:fs";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { KafkaPlatform, kafkaPlatform, type SettingsInput } from "../../../index.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";

/** The JSON value of the environment variable VARIANT. */
export interface Variant {
  /** The settings that both platforms share. */
  readonly settings: SettingsInput;
  readonly east?: SettingsInput;
  readonly west?: SettingsInput;
  readonly westName?: string;
}

/** The program returns nothing, so the stack's outputs contain no record of the last update. */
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
