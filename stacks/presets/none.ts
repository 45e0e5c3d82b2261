/**
 * The preset `none`, which is not for any particular system. It adds only what the name of each environment implies.
 */
import type { Preset } from "./preset.ts";

export const GENERIC_PRESET: Preset = {
  base: { always: {} },
  environments: {
    dev: { always: { deletionProtection: false } },
    staging: { always: {} },
    prod: { always: { profile: "production", scheduling: { antiAffinity: "required" } } },
  },
};
