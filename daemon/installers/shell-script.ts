// Writes the script that adds a queue to a computer with macOS or Linux, by the command that CUPS has for it.

export interface ScriptSentences {
  /** Said once the printer is there. */
  readonly added: string;
  /** Said where the system cannot add it by a command. */
  readonly missing: string;
}

export interface PrinterScript {
  /** Name of the printer in the computer's list. */
  readonly name: string;
  /** Address of the queue, over IPP. */
  readonly uri: string;
  readonly sentences: ScriptSentences;
}

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** CUPS takes no spaces, slashes or number signs in a name, and at most 127 characters. */
export const cupsName = (name: string): string =>
  `quoin-${name
    .normalize("NFKD")
    .replaceAll(/[^\w-]+/g, "-")
    .replaceAll(/^-+|-+$/g, "")}`.slice(0, 127);

/** Writes the script: it adds the queue by `lpadmin`, and removes it when it is called with `remove`. */
export const shellScript = ({ name, uri, sentences }: PrinterScript): string => `#!/bin/sh
# Adds a printer of Quoin to this computer. "sh quoin.sh remove" takes it away.
set -eu
printer=${quoted(cupsName(name))}
address=${quoted(uri)}
PATH="$PATH:/usr/sbin:/sbin"
if ! command -v lpadmin >/dev/null; then
  echo ${quoted(sentences.missing)} >&2
  exit 1
fi
if [ "\${1:-}" = remove ]; then
  lpadmin -x "$printer"
  exit
fi
lpadmin -p "$printer" -E -D ${quoted(name)} -v "$address" -m everywhere
echo ${quoted(sentences.added)}
`;
