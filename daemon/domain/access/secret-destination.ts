// Decides whether a saved password or key may still be used after its server's address has changed. Whoever
// may change an address could otherwise have the secret sent to a server of their own.
import { badInput, type Refusal } from "../refusal.ts";

/** Where a saved secret is sent. */
export interface SecretDestination {
  /** Identifies the server. Two destinations are the same server if these texts are equal. */
  readonly server: string;
  readonly isEncrypted: boolean;
}

/**
 * Says whether a secret that was typed for `typedFor` may be sent to `now`: only to the same server, and not
 * in the clear if it used to be encrypted.
 */
export const maySendSecret = (typedFor: SecretDestination, now: SecretDestination): boolean =>
  typedFor.server === now.server && (now.isEncrypted || !typedFor.isEncrypted);

/** Refuses a change of address because the secret in `field` has to be typed again. */
export const refuseWithoutSecret = (field: string): Refusal => badInput(field, "type-again");

/**
 * Returns the destination of a host and port. The protocol's `usualPorts` count as one server, so that
 * switching encryption on needs no password.
 */
export const hostDestination = (
  {
    host,
    port,
    isEncrypted,
  }: { readonly host: string; readonly port: number; readonly isEncrypted: boolean },
  usualPorts: readonly number[],
): SecretDestination => ({
  server: `${host.toLowerCase()} ${usualPorts.includes(port) ? "" : port}`,
  isEncrypted,
});

/** Returns the destination of a web address. The path counts, because one host can serve many customers. */
export const webDestination = (address: string): SecretDestination => ({
  server: address.replace(/^https?:\/\//i, "").replace(/\/+$/, ""),
  isEncrypted: !/^http:/i.test(address),
});

/**
 * Says whether the secrets that were given for a source's settings may be used with other settings. Each server
 * of those, also a further one, must be among the servers that they were given for.
 */
export function maySendSourceSecret(
  typedFor: Readonly<Record<string, unknown>>,
  now: Readonly<Record<string, unknown>>,
): boolean {
  const allowed = listSourceDestinations(typedFor);
  return listSourceDestinations(now).every(
    (server) => server && allowed.some((each) => each && maySendSecret(each, server)),
  );
}

function listSourceDestinations(
  options: Readonly<Record<string, unknown>>,
): (SecretDestination | undefined)[] {
  const fallbacks: readonly object[] = Array.isArray(options["fallbacks"]) ? options["fallbacks"] : [];
  return [{}, ...fallbacks].map((server) => directoryDestination({ ...options, ...server }));
}

/** Returns the destination of a source's settings, or undefined if they name no LDAP server and no cloud. */
export function directoryDestination(
  options: Readonly<Record<string, unknown>>,
): SecretDestination | undefined {
  const { address, startTls, preset, tenant, clientId } = options;
  if (preset === "entra" || preset === "google")
    return { server: JSON.stringify([preset, tenant, clientId]).toLowerCase(), isEncrypted: true };
  const [, secure, host, port = "389"] = /^ldap(s?):\/\/(.+?)(?::(\d+))?\/?$/.exec(String(address)) ?? [];
  if (host === undefined) return undefined;
  const isEncrypted = secure === "s" || startTls !== false;
  return hostDestination({ host, port: Number(port), isEncrypted }, [389, 636]);
}

/**
 * Says whether two addresses name the same printer. Only the host counts, as it does for SNMP, which has a port
 * and an encryption of its own.
 */
export const isSamePrinterHost = (uri: string, other: string): boolean => hostOf(uri) === hostOf(other);

/** Says whether a printer's accounting code and password, which travel with each job, may go to its new address. */
export const maySendJobSecrets = (typedFor: string, now: string): boolean =>
  maySendSecret(printerDestination(typedFor), printerDestination(now));

const printerDestination = (uri: string): SecretDestination =>
  hostDestination(
    {
      host: hostOf(uri),
      port: Number(/^[\w+]+:\/\/[^/?#]*:(\d+)(?:[/?#]|$)/.exec(uri)?.[1] ?? 631),
      isEncrypted: /^(ipps|https):/i.test(uri),
    },
    [80, 443, 515, 631, 9100],
  );

const hostOf = (uri: string): string =>
  (/^[\w+]+:\/\/(\[[^\]]*\]|[^/:?#]*)(?::\d*)?(?:[/?#]|$)/.exec(uri)?.[1] || uri).toLowerCase();
