/** The dimensions of Grafana's dashboard grid, in pixels. */
export const PANEL_GAP_PX = 8;
/** One unit of a panel's height, including the gap below it. */
export const GRID_ROW_HEIGHT_PX = 30 + PANEL_GAP_PX;
export const DASHBOARD_PADDING_PX = 16;
