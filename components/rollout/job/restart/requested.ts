/** Selects the pods that a person has asked to restart. */
import type { PodSelector } from "./target.ts";

/** A pod as the `restart` command showed it in its plan. */
export interface RequestedPod {
  readonly name: string;
  /** A pod with another uid has been replaced since, so it does not restart again. */
  readonly uid: string;
}

/** A requested pod may be stopped while it is catching up, because the restart may be meant to fix that. */
export const selectRequestedPods =
  (requested: readonly RequestedPod[]): PodSelector =>
  (pods) =>
    Promise.resolve(
      pods.map(({ name, pod }) => {
        const request = requested.find((each) => each.name === name);
        if (request === undefined) return { isSkipped: true };
        const restartReason = request.uid === pod?.metadata.uid ? "a restart was requested" : undefined;
        return { restartReason, required: "changed", mayStopUnready: true };
      }),
    );
