// Reads the settings that come from environment variables. No other module reads them.

/** The environment variables, as the documentation lists them. */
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
  /** Path of the etcd binary. */
  readonly etcd?: string;
  /** The value of PATH. */
  readonly path: string;
  /** Path of pcscd's socket, from libpcsclite's own variable. */
  readonly pcscSocket?: string;
  /** The machine's locale in POSIX form, such as fr_FR.UTF-8. Not a Quoin setting. */
  readonly locale: string;
}

/** Reads the settings that come from the environment; an empty variable counts as not set. */
export function readEnvironment(
  variables: Readonly<Record<string, string | undefined>> = process.env,
): Environment {
  const [data, etcd] = environmentSettings;
  const etcdPath = variables[etcd.variable];
  const pcscSocket = variables["PCSCLITE_CSOCK_NAME"];
  return {
    ...(pcscSocket ? { pcscSocket } : {}),
    ...(etcdPath ? { etcd: etcdPath } : {}),
    path: variables["PATH"] ?? "",
    dataDirectory: variables[data.variable] || data.standard,
    locale: variables["LC_ALL"] || variables["LC_MESSAGES"] || variables["LANG"] || "en",
  };
}
