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
  {
    variable: "QUOIN_CERTIFICATE_SECONDS",
    standard: "",
    what: "For trials only: the certificates that the box signs last this many seconds, from 10 to 86400, and its authorities three times as long; empty: a year and decades.",
  },
] as const;

export interface Environment {
  readonly dataDirectory: string;
  /** Path of the etcd binary. */
  readonly etcd?: string;
  /** Shortened lifetimes of the certificates that the box signs, and of its authorities, in ms. */
  readonly lifetimes?: { readonly certificateMs: number; readonly authorityMs: number };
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
  const [data, etcd, lifetime] = environmentSettings;
  const etcdPath = variables[etcd.variable];
  const pcscSocket = variables["PCSCLITE_CSOCK_NAME"];
  const seconds = Number(variables[lifetime.variable]);
  const isShortened = Number.isInteger(seconds) && seconds >= 10 && seconds <= 86_400;
  return {
    ...(isShortened ? { lifetimes: { certificateMs: seconds * 1_000, authorityMs: seconds * 3_000 } } : {}),
    ...(pcscSocket ? { pcscSocket } : {}),
    ...(etcdPath ? { etcd: etcdPath } : {}),
    path: variables["PATH"] ?? "",
    dataDirectory: variables[data.variable] || data.standard,
    locale: variables["LC_ALL"] || variables["LC_MESSAGES"] || variables["LANG"] || "en",
  };
}
