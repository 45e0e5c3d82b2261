/**
 * The program of test/clouds/ownProgram.test.ts. It creates its cluster in the same deployment, and changes the platform's
 * objects in every way that Pulumi offers.
 */
import { readFileSync } from "node:fs";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { getAtPath, withValueAtPath } from "../../../components/shared/settings/path.ts";
import { KafkaPlatform, type SettingsInput } from "../../../index.ts";

/** The JSON value of the environment variable VARIANT. */
export interface Variant {
  readonly settings: SettingsInput;
  /** The value of the labels that the program adds. */
  readonly label: string;
  readonly protect?: boolean;
  /** Whether the cluster exists before the deployment. */
  readonly hasCluster?: boolean;
}

const addLabel =
  (key: string, value: string, ignoreChanges: string[] = []) =>
  <Options extends pulumi.ResourceOptions>({
    type,
    props,
    opts,
  }: {
    type: string;
    props: pulumi.Inputs;
    opts: Options;
  }) =>
    type === "kubernetes:core/v1:Service"
      ? {
          // A transform receives an Output for each input that depends on another resource.
          props: {
            ...props,
            metadata: pulumi
              .output(props["metadata"] as Record<string, unknown>)
              .apply((metadata) => withValueAtPath(metadata, ["labels", key], value)),
          },
          opts: { ...opts, ignoreChanges: [...(opts.ignoreChanges ?? []), ...ignoreChanges] },
        }
      : undefined;

/** Reads deep into the inputs, as a transformation that selects a company's registry does. */
const useMirror: pulumi.ResourceTransformation = ({ type, props, opts }) => {
  if (type !== "kubernetes:apps/v1:StatefulSet") return undefined;
  const path = ["spec", "template", "spec", "containers"];
  const containers = (getAtPath(props, path) as { image: string }[]).map((container) => ({
    ...container,
    image: container.image.replace("docker.io/", "mirror.test/"),
  }));
  return { props: withValueAtPath(props, path, containers), opts };
};

export default (): object => {
  const { settings, label, protect = false, hasCluster } = JSON.parse(process.env["VARIANT"] ?? "") as Variant;
  // This resource stands for a cluster, whose kubeconfig is unknown until it has been created.
  const cluster = new random.RandomId("cluster", { byteLength: 4 });
  const text = readFileSync(process.env["KUBECONFIG"] ?? "", "utf8");
  const kubeconfig = pulumi.secret(hasCluster ? text : cluster.hex.apply(() => text));
  pulumi.runtime.registerResourceTransform(addLabel("of-stack", label));
  const { brokers, outputs } = new KafkaPlatform("a", settings, {
    providers: [new k8s.Provider("cluster", { kubeconfig })],
    protect,
    transformations: [useMirror, addLabel("transformation", label)],
    transforms: [addLabel("transform", label), addLabel("ignored", label, ["metadata.labels.ignored"])],
  });
  return { brokers, applied: outputs.then(({ appliedShape }) => appliedShape) };
};
