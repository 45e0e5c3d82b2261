/** Runs in the browser and lays out a dashboard as Grafana does, on a grid with 24 columns and rows of equal height. */
import { createTheme, ThemeContext } from "@grafana/data";
import { GlobalStyles, PanelChrome } from "@grafana/ui";
import { createElement } from "react";
import { createRoot } from "react-dom/client";
import type { DashboardRowHeader, DashboardWithData, PanelWithSeries } from "../dashboardData.ts";
import { DASHBOARD_PADDING_PX, GRID_ROW_HEIGHT_PX, PANEL_GAP_PX } from "../layout.ts";
import { renderPanelContent } from "./panels.ts";

declare const document: { readonly body: object };
declare const innerWidth: number;
const { shown } = globalThis as unknown as { readonly shown: DashboardWithData };

// Use Grafana's font under a different name. Grafana's styles load the usual name from its server, which would hide the
// locally installed font.
const theme = createTheme({ colors: { mode: "dark" }, typography: { fontFamily: "Inter Display, sans-serif" } });
const columnWidth = (innerWidth - 2 * DASHBOARD_PADDING_PX + PANEL_GAP_PX) / 24;

const gridPosition = (x: number, y: number) => ({
  position: "absolute",
  left: DASHBOARD_PADDING_PX + x * columnWidth,
  top: DASHBOARD_PADDING_PX + y * GRID_ROW_HEIGHT_PX,
});

const renderRow = ({ title, y }: DashboardRowHeader) =>
  createElement(
    "div",
    {
      key: title,
      style: { ...gridPosition(0, y), ...theme.typography.h5, lineHeight: `${GRID_ROW_HEIGHT_PX - PANEL_GAP_PX}px` },
    },
    title,
  );

function renderPanel({ panel, series }: PanelWithSeries) {
  const { x, y, w, h } = panel.gridPos ?? { x: 0, y: 0, w: 24, h: 9 };
  const chrome = createElement(PanelChrome, {
    title: panel.title ?? "",
    description: panel.description ?? "",
    width: w * columnWidth - PANEL_GAP_PX,
    height: h * GRID_ROW_HEIGHT_PX - PANEL_GAP_PX,
    children: renderPanelContent({ panel, series }, shown, theme),
  });
  return createElement("div", { key: String(panel.id), style: gridPosition(x, y) }, chrome);
}

createRoot(document.body).render(
  createElement(
    ThemeContext.Provider,
    { value: theme },
    createElement(GlobalStyles, null),
    ...shown.rows.map(renderRow),
    ...shown.panels.map(renderPanel),
  ),
);
