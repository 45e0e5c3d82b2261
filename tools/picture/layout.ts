/** Measures of Grafana's dashboards, in pixels. */
export const GAP = 8;
/** One unit of a panel's height, with the gap below it. */
export const LINE = 30 + GAP;
export const PADDING = 16;
