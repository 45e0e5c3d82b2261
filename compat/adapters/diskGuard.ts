/** The disk guard's released check of a volume. */
import { needsVolumeExpansion, type VolumeUsage } from "../../components/balance/job/guard/decision.ts";

/** Takes a single parameter, because `volumes.filter(isFilling)` would otherwise pass the index as the percentage. */
export const isFilling = (volume: VolumeUsage): boolean => needsVolumeExpansion(volume);
