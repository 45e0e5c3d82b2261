/**
 * Stands in for `df`, so that scripts see a volume whose size and usage the test chooses. The scripts also derive the
 * size of their reserve file from that size.
 */
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Prints sizes in KiB in the POSIX format. The file `volume` contains the volume's size and its usage without the
 * reserve file.
 */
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
 * @param root the folder in which the scripts run
 * @param size the size of the volume, in KiB
 * @param written the used space without the reserve file, in KiB
 * @returns the PATH for the scripts
 */
export function stubVolumeSize(root: string, size = 102_400, written = 0): string {
  const programs = join(root, "bin");
  mkdirSync(programs, { recursive: true });
  // The stub is written only once, because a script may be running. A shell skips a program that is being written, and
  // would run the real `df`.
  if (!existsSync(join(programs, "df"))) writeFileSync(join(programs, "df"), DF, { mode: 0o755 });
  writeFileSync(join(root, "volume.new"), `${size} ${written}\n`);
  renameSync(join(root, "volume.new"), join(root, "volume"));
  return `${programs}:${process.env["PATH"]}`;
}
