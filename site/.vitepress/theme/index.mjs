/** The default theme of VitePress, with Mermaid diagrams. */
import DefaultTheme from "vitepress/theme";
import { MermaidDiagram } from "./mermaidDiagram.mjs";
import "./style.css";

/** @type {import("vitepress").Theme} */
export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component("MermaidDiagram", MermaidDiagram);
  },
};
