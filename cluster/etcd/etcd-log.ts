// Parses etcd's log lines, and works out from them why etcd exited. Pure.

/**
 * Why etcd exited. disk: a write failed. damaged: its files are corrupt. removed: it was removed from the
 * cluster. A restart does not help with the last two.
 */
export interface EtcdExit {
  readonly why: "disk" | "damaged" | "removed" | "other";
  /** The log message that explains the exit. */
  readonly said: string;
}

export interface EtcdLogLine {
  readonly level: string;
  readonly words: string;
}

const removedPattern = /^server error: the member has been permanently removed/;
/** Messages about corrupt files, or about a failed comparison with the other members at startup. */
const damagePattern =
  /crc mismatch|invalid database|checksum error|walpb: |wal: (?:crc|slice bounds)|snap: (?:crc|wrong|empty)|cannot be repaired|data inconsistency with peers/;
/** Disk errors, as etcd, Go or the kernel words them. */
const diskPattern =
  /fsync|fdatasync|no space left|input\/output error|failed to (?:sync|save|write)|disk quota|read-only file system/i;
/** Warnings about a slow disk, which do not mean that it failed. */
const slownessPattern = /^slow |took too long/;
/**
 * Harmless messages that etcd prints at every start, when another member stops, or while it still needs an old
 * file of its write-ahead log.
 */
const harmlessPattern =
  /single port|simple token|closed TCP streaming|^failed to lock file: .*already locked/;

/**
 * Parses a line of etcd's log; a line that is not JSON counts as a panic. Returns undefined for lines that an
 * operator need not see.
 */
export function parseEtcdLogLine(line: string): EtcdLogLine | undefined {
  let entry: { level?: string; msg?: string; error?: string };
  try {
    entry = JSON.parse(line);
  } catch {
    return line.trim() === "" ? undefined : { level: "panic", words: line };
  }
  const { level = "panic", msg = line, error } = entry;
  const words = error === undefined ? msg : `${msg}: ${error}`;
  return level === "info" || level === "debug" || harmlessPattern.test(words) ? undefined : { level, words };
}

/** Whether Raft says in this unparsed line that the member has a new leader, or has lost its leader. */
export const announcesLeaderChange = (line: string): boolean =>
  /raft\.node: \w+ (?:elected|changed|lost) leader/.test(line);

/** Works out from etcd's last log lines, oldest first, why it exited: removed, disk, damaged or other. */
export function diagnoseEtcdExit(lines: readonly EtcdLogLine[], fallbackMessage: string): EtcdExit {
  const findLine = (words: RegExp): EtcdLogLine | undefined =>
    lines.find((line) => words.test(line.words) && !slownessPattern.test(line.words));
  for (const [reason, words] of [
    ["removed", removedPattern],
    ["disk", diskPattern],
    ["damaged", damagePattern],
  ] as const) {
    const found = findLine(words);
    if (found) return { why: reason, said: found.words };
  }
  // Use the first fatal line: the later ones are only its stack trace.
  const fatalLine = lines.find(({ level }) => level === "fatal" || level === "panic");
  return { why: "other", said: (fatalLine ?? lines.at(-1))?.words ?? fallbackMessage };
}
