// Reads etcd's log, while it runs and when it ends, for what its box has to know (pure).

/**
 * Reason of its end. disk: it refused to keep something. damaged: its files are not what it wrote. removed: the others go on without it. No
 * restart helps against the last two.
 */
export interface EtcdEnd {
  readonly why: "disk" | "damaged" | "removed" | "other";
  /** Its own last words. */
  readonly said: string;
}

export interface EtcdLogLine {
  readonly level: string;
  readonly words: string;
}

const ofRemoved = /^server error: the member has been permanently removed/;
/** Messages about damaged files, or about the comparison with the others that it makes before it serves. */
const ofDamage =
  /crc mismatch|invalid database|checksum error|walpb: |wal: (?:crc|slice bounds)|snap: (?:crc|wrong|empty)|cannot be repaired|data inconsistency with peers/;
/** Words of etcd, Go or the kernel about a disk. */
const ofDisk =
  /fsync|fdatasync|no space left|input\/output error|failed to (?:sync|save|write)|disk quota|read-only file system/i;
/** A slow disk is no failed one. */
const ofSlowness = /^slow |took too long/;
/** Messages that it prints at every start, or about others that stop. */
const ofCourse = /single port|simple token|closed TCP streaming/;

/** Reads a line of etcd's log; one that is not JSON counts as a panic. undefined: nothing that an operator should know. */
export function read(line: string): EtcdLogLine | undefined {
  let said: { level?: string; msg?: string; error?: string };
  try {
    said = JSON.parse(line);
  } catch {
    return line.trim() === "" ? undefined : { level: "panic", words: line };
  }
  const { level = "panic", msg = line, error } = said;
  const words = error === undefined ? msg : `${msg}: ${error}`;
  return level === "info" || level === "debug" || ofCourse.test(words) ? undefined : { level, words };
}

/** Finds in etcd's last log lines why it ended: removed, disk, damaged or other. `said` is in order, the latest last. */
export function endOf(said: readonly EtcdLogLine[], otherwise: string): EtcdEnd {
  const about = (words: RegExp): EtcdLogLine | undefined =>
    said.find((one) => words.test(one.words) && !ofSlowness.test(one.words));
  for (const [why, words] of [
    ["removed", ofRemoved],
    ["disk", ofDisk],
    ["damaged", ofDamage],
  ] as const) {
    const found = about(words);
    if (found) return { why, said: found.words };
  }
  // After the first cry comes only where in its code it happened.
  const cry = said.find(({ level }) => level === "fatal" || level === "panic");
  return { why: "other", said: (cry ?? said.at(-1))?.words ?? otherwise };
}
