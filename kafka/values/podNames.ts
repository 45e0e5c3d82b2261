/** Splits the name of a StatefulSet's pod, which is `<StatefulSet>-<ordinal>`. */

export const statefulSetOfPod = (pod: string): string => pod.replace(/-\d+$/, "");

export const ordinalOfPod = (pod: string): number => Number(/\d+$/.exec(pod)?.[0]);
