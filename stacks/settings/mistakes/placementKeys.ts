/** Maps the keys with which other tools choose Kubernetes nodes and zones to `scheduling`, `controllers` and the pools. */
import { remedyForPlacement } from "../../../components/additions/unsupportedKeys.ts";
import { ZONE_LABEL } from "../../../components/shared/pod.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { type ForeignKey, type ForeignKeyHint, POD_SECTIONS, TOP_OR_KAFKA } from "./foreignKeyHint.ts";

const OTHER_RACK_LABEL = `racks always follow the label ${ZONE_LABEL}, so give the Kubernetes nodes that label, or list the racks in rackAwareness.zones`;

function remedyForRackLabel({ value }: ForeignKey): string {
  const enable = "remove it, and set rackAwareness.enabled=true";
  return (getAtPath(value, ["topologyKey"]) ?? value) === ZONE_LABEL
    ? `${enable}, which uses this label`
    : `${enable}; ${OTHER_RACK_LABEL}`;
}

export const PLACEMENT_HINTS: readonly ForeignKeyHint[] = [
  { at: /^rackAwareness$/, key: /^(?:topologyKey|(?:node|zone|rack)?label(?:Key)?|key)$/i, remedy: remedyForRackLabel },
  {
    at: TOP_OR_KAFKA,
    key: /^rack$/,
    remedy: (key) =>
      (getAtPath(key.value, ["topologyKey"]) ?? ZONE_LABEL) === ZONE_LABEL ? undefined : remedyForRackLabel(key),
  },
  {
    at: /^(?:|kafka|scheduling)$/,
    key: /^(?:zone|availabilityZones?)$/,
    remedy:
      "set rackAwareness.enabled=true to spread over zones, and use the zone of a pool in kafka.pools to choose them",
  },
  {
    at: /^scheduling$/,
    key: /^zones$/,
    remedy: "use rackAwareness.enabled instead, with a pool in kafka.pools for each zone",
  },
  {
    at: /^controllers$/,
    key: /^(?:zones?|scheduling|affinity|(?:node)?pools?)$/i,
    remedy:
      "use controllers.nodeSelector and controllers.tolerations instead; scheduling decides how the controllers spread",
  },
  {
    at: POD_SECTIONS,
    key: /^(?:tolerations|nodeSelector|nodeAffinity(?:Preset)?)$/,
    remedy: ({ section, key }) => remedyForPlacement(section, key === "tolerations" ? key : "nodeSelector"),
  },
  { at: /^scheduling$/, key: /^nodeAffinity$/, remedy: "use scheduling.nodeSelector instead" },
  { at: /^scheduling$/, key: /^affinity$/, remedy: "use scheduling.nodeSelector and scheduling.antiAffinity instead" },
  {
    at: /^scheduling$/,
    key: /^(?:topologyKey|topologySpreadConstraints)$/,
    remedy: "use scheduling.zoneSpread for zones, and scheduling.antiAffinity for Kubernetes nodes",
  },
];
