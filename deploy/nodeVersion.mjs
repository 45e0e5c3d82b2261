/** Stops the process if Node.js is too old. Every entry point imports this module first, so it must run on any version. */

const MIN_NODE_VERSION = 26;

if (Number.parseInt(process.versions.node, 10) < MIN_NODE_VERSION) {
  console.error(
    `Node.js is too old: found ${process.versions.node}, expected ${MIN_NODE_VERSION} or later. ` +
      `Install Node.js ${MIN_NODE_VERSION}. If your project has a file .nvmrc, write ${MIN_NODE_VERSION} into it.`,
  );
  process.exit(1);
}
