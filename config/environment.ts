// The settings that come from the environment, and the only reader of them.

/** Variables of the environment, for the documentation. */
export const environmentSettings = [
  {
    variable: "QUOIN_DATA",
    standard: "data",
    what: "The data directory of a box, where `--data` does not name one.",
  },
  {
    variable: "QUOIN_ETCD",
    standard: "",
    what: "The etcd that a box which decides in a cluster runs; empty: the one beside the project (`npm run etcd`), or the machine's.",
  },
] as const;

export interface Environment {
  readonly dataDirectory: string;
  /** A program. */
  readonly etcd?: string;
  /** Directories of programs. */
  readonly path: string;
  /** pcscd's socket, by libpcsclite's own variable. */
  readonly pcscSocket?: string;
  /** Locale in POSIX form, such as fr_FR.UTF-8: the machine's, no setting of Quoin's. */
  readonly locale: string;
}

/** Reads the settings that come from the environment; an empty variable counts as not set. */
export function readEnvironment(
  variables: Readonly<Record<string, string | undefined>> = process.env,
): Environment {
  const [data, etcd] = environmentSettings;
  const named = variables[etcd.variable];
  const pcscSocket = variables["PCSCLITE_CSOCK_NAME"];
  return {
    ...(pcscSocket ? { pcscSocket } : {}),
    ...(named ? { etcd: named } : {}),
    path: variables["PATH"] ?? "",
    dataDirectory: variables[data.variable] || data.standard,
    locale: variables["LC_ALL"] || variables["LC_MESSAGES"] || variables["LANG"] || "en",
  };
}
