/** Stands in for `df`: scripts that look how full a volume is see one of a test's own size, and keep a reserve of that size. */
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** In KiB, and as POSIX has it. The file `volume` holds its size and what is written beside the reserve. */
const DF = `#!/bin/sh
set -e
read -r size written < volume
reserve=0
[ ! -e data/.reserve ] || reserve=$(wc -c < data/.reserve)
used=$((written + reserve / 1024))
free=$((size > used ? size - used : 0))
echo "Filesystem 1024-blocks Used Available Capacity Mounted on"
echo "//server/my 3 disks $size $used $free $((100 * used / size))% $2"
`;

/**
 * @param root folder that scripts run in
 * @param size of the volume, in KiB
 * @param written of it, beside the reserve
 * @returns PATH for them
 */
export function stubVolumeSize(root: string, size = 102_400, written = 0): string {
  const programs = join(root, "bin");
  mkdirSync(programs, { recursive: true });
  // A script may be looking: a shell passes over a program that is being written, and takes the real one.
  if (!existsSync(join(programs, "df"))) writeFileSync(join(programs, "df"), DF, { mode: 0o755 });
  writeFileSync(join(root, "volume.new"), `${size} ${written}\n`);
  renameSync(join(root, "volume.new"), join(root, "volume"));
  return `${programs}:${process.env["PATH"]}`;
}
