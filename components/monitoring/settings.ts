/** The part of the schema that says how Prometheus learns of the platform. */
import * as z from "zod";
import { duration, image, labels, resources } from "../shared/settings/values.ts";

const pattern = (example: string) =>
  z.string().refine((text) => isPattern(text), { error: `expected a regular expression such as "${example}"` });

export const monitoring = {
  prometheus: z.strictObject({
    namespace: z.string().nullable().meta({ description: "Where Prometheus runs; network policies let it in there" }),
    labels: labels.meta({ description: "Labels of its pods" }),
  }),
  operator: z.boolean().meta({
    description:
      "Whether Prometheus Operator is there and gets its objects; false puts the same into a ConfigMap, for a Prometheus without it",
  }),
  labels: labels.meta({
    description: "Labels by which the operator's Prometheus picks its objects, e.g. release: kube-prometheus-stack",
  }),
  interval: duration.meta({ description: "Time between two scrapes; default 30s" }),
  nodes: z.strictObject({
    exporter: z.enum(["reporter", "jmx"]).meta({
      description:
        "What brokers and controllers tell their metrics by: the reporter that comes with the program, or the JMX exporter",
    }),
    include: z.array(pattern("kafka_log_log_size")).meta({
      description:
        "Further metrics of brokers and controllers, which take a change over while they run: regular expressions of names, or MBeans for jmx",
    }),
    jmx: z.strictObject({
      image: image.nullable().meta({ description: "Image that holds the JMX exporter's agent; for jmx" }),
      jar: z.string().meta({ description: "Path of the agent in it" }),
    }),
  }),
  exporter: z
    .strictObject({
      resources,
      groupExclude: z.array(pattern("console-consumer-.*")).meta({
        description:
          "Consumer groups that nothing is told of, so that no alert fires for them: regular expressions of whole names",
      }),
    })
    .meta({ description: "The pod that tells lag of consumer groups and sizes of topics" }),
};

function isPattern(text: string): boolean {
  if (text === "") return false;
  try {
    new RegExp(text);
    return true;
  } catch {
    return false;
  }
}
