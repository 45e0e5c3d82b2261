/** Properties whose every case takes long are tried on all their cases where CI=true, and on a sample elsewhere. */
export const IN_CI = process.env["CI"] === "true";

export const propertyRunCount = (all: number): number => (IN_CI ? all : Math.ceil(all / 5));
