// Reads one line of a file that grows by lines of JSON.

/**
 * Returns undefined for a torn line. After a power cut, any line since the file's last sync may be cut short or have
 * a hole of zeros, even if its newline and later lines reached the disk.
 */
export function parseAppendedLine<T>(line: string): T | undefined {
  try {
    return JSON.parse(line) as T;
  } catch {
    return undefined;
  }
}
