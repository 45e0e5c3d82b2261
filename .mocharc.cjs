module.exports = {
  extension: ["ts"],
  timeout: 60000,
  exit: true,
  "forbid-only": true,
  // Other systems skip the tests that need Linux: see test/support/linuxOnly.ts.
  "forbid-pending": process.platform === "linux",
  require: ["./test/support/offline.ts", "./test/support/generators/fixedSeed.ts"],
  reporter: "./test/support/reporting/reporter.ts",
};
