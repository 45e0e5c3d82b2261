/** Lays a dashboard out as Grafana does: 24 columns, rows of one height. The browser runs it. */
import { createTheme, ThemeContext } from "@grafana/data";
import { GlobalStyles, PanelChrome } from "@grafana/ui";
import { createElement } from "react";
import { createRoot } from "react-dom/client";
import { GAP, LINE, PADDING } from "../layout.ts";
import type { Shown, ShownPanel, ShownRow } from "../shown.ts";
import { contentOf } from "./panels.ts";

declare const document: { readonly body: object };
declare const innerWidth: number;
const { shown } = globalThis as unknown as { readonly shown: Shown };

// The font of Grafana under another name: its own styles say where on its server the font lies, and would hide that of this machine.
const theme = createTheme({ colors: { mode: "dark" }, typography: { fontFamily: "Inter Display, sans-serif" } });
const column = (innerWidth - 2 * PADDING + GAP) / 24;

const place = (x: number, y: number) => ({
  position: "absolute",
  left: PADDING + x * column,
  top: PADDING + y * LINE,
});

const rowOf = ({ title, y }: ShownRow) =>
  createElement(
    "div",
    { key: title, style: { ...place(0, y), ...theme.typography.h5, lineHeight: `${LINE - GAP}px` } },
    title,
  );

function panelOf({ panel, series }: ShownPanel) {
  const { x, y, w, h } = panel.gridPos ?? { x: 0, y: 0, w: 24, h: 9 };
  const chrome = createElement(PanelChrome, {
    title: panel.title ?? "",
    description: panel.description ?? "",
    width: w * column - GAP,
    height: h * LINE - GAP,
    children: contentOf({ panel, series }, shown, theme),
  });
  return createElement("div", { key: String(panel.id), style: place(x, y) }, chrome);
}

createRoot(document.body).render(
  createElement(
    ThemeContext.Provider,
    { value: theme },
    createElement(GlobalStyles, null),
    ...shown.rows.map(rowOf),
    ...shown.panels.map(panelOf),
  ),
);
