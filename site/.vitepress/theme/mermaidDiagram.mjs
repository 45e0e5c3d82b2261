/** Draws a Mermaid diagram in the browser. Until the diagram is ready, or if drawing fails, the page shows its source. */
import mermaidUrl from "@mermaid-js/tiny/dist/mermaid.tiny.js?url";
import { useData } from "vitepress";
import { defineComponent, h, onMounted, ref, watch } from "vue";

let loading;
let diagramCount = 0;

/** Loads Mermaid, which is large, only on pages with a diagram. The package is a classic script, not a module. */
function loadMermaid() {
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = mermaidUrl;
    script.onload = () => resolve(globalThis.mermaid);
    script.onerror = () => {
      loading = undefined;
      reject(new Error(`Could not load ${mermaidUrl}`));
    };
    document.head.append(script);
  });
  return loading;
}

export const MermaidDiagram = defineComponent({
  props: { encoded: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const source = decodeURIComponent(props.encoded);
    const svg = ref("");
    async function draw() {
      const mermaid = await loadMermaid();
      mermaid.initialize({
        startOnLoad: false,
        suppressErrorRendering: true,
        theme: isDark.value ? "dark" : "neutral",
        // The diagrams shrink to about half their size to fit the text column.
        themeVariables: { fontSize: "24px" },
        flowchart: { nodeSpacing: 80, rankSpacing: 25, padding: 8 },
      });
      svg.value = (await mermaid.render(`diagram-${++diagramCount}`, source)).svg;
    }
    onMounted(draw);
    watch(isDark, draw);
    return () =>
      svg.value
        ? h("div", { class: "diagram", tabindex: 0, innerHTML: svg.value })
        : h("pre", { class: "diagram" }, source);
  },
});
