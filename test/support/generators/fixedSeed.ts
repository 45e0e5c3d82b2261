/**
 * Gives the property tests a fixed seed in CI, so that a run fails only because of its commit, and fails again if it is
 * repeated. Other runs try new cases.
 */
import * as fc from "fast-check";
import { IN_CI } from "./runCount.ts";

if (IN_CI) fc.configureGlobal({ seed: 1 });
