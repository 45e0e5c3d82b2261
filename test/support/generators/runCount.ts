/** Slow property tests run all their cases if CI=true, and a fifth of them otherwise. */
export const IN_CI = process.env["CI"] === "true";

export const propertyRunCount = (all: number): number => (IN_CI ? all : Math.ceil(all / 5));
