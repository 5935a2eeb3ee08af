// Writes the policies by which managed Chromebooks get a queue, and trust the box that has it.

interface ChromeosPolicy {
  /** Mark that is the queue's and never changes. */
  readonly id: string;
  readonly name: string;
  readonly uri: string;
  /** Certificate of the box's authority, as PEM; absent: others vouch for the box. */
  readonly certificate: string | undefined;
}

/**
 * Keys are the names of Chromium's policies, with values of their types: `Printers` is a list of texts, each JSON;
 * `OpenNetworkConfiguration` is one text.
 */
export function chromeosPolicy({ id, name, uri, certificate }: ChromeosPolicy): string {
  const printer = { id, display_name: name, description: "Quoin", uri, ppd_resource: { autoconf: true } };
  const trusted = certificate && {
    Type: "UnencryptedConfiguration",
    Certificates: [{ GUID: `{quoin-${id}}`, Type: "Authority", TrustBits: ["Web"], X509: certificate }],
  };
  const policies = {
    Printers: [JSON.stringify(printer)],
    ...(trusted ? { OpenNetworkConfiguration: JSON.stringify(trusted) } : {}),
  };
  return `${JSON.stringify(policies, null, 2)}\n`;
}
