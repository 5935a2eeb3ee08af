// PayFiP, the web service for French public bodies with a régie. Nothing is signed: a notification only says which payment to ask for.
import type { PaymentMode, PaymentReport } from "../../../domain/payment.ts";
import { dateOf } from "../../../runtime/clock.ts";
import { childNamed, elementsNamed, readXml, type XmlElement } from "../../../runtime/xml.ts";
import { fromMinorUnits, minorUnit, toMinorUnits } from "../amounts.ts";
import {
  type Account,
  isProviderAway,
  meaningOf,
  type PaymentOrder,
  type PaymentProvider,
  ProviderRefused,
  type ProviderTools,
  reportWithoutMoney,
  UnreadableAnswer,
} from "../provider.ts";

const standard = "https://www.payfip.gouv.fr";
const service =
  "http://securite.service.tpa.cp.finances.gouv.fr/services/mas_securite/contrat_paiement_securise/PaiementSecuriseService";
const decimals = 2;

/** Faults that are states: P5 until the payer has ended, P1 once the night has purged an operation that nobody paid. */
const statesOfFaults: Readonly<Record<string, PaymentReport["state"]>> = { P5: "open", P1: "expired" };
/** P and R are by card, V and Z by direct debit. */
const results = { P: "paid", V: "paid", R: "refused", Z: "refused", A: "canceled" } as const;
const modes = { W: "live", X: "activation", T: "test" } as const;
const badEmail = "A2";
const passingFaults = ["TechDysfonctionnementErreur", "TechIndisponibiliteErreur"];

/** Characters that the payment's form holds as they are. */
const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

const baseOf = ({ address = standard }: Account): string => address.replace(/\/+$/, "");

const modeOf = ({ saisie }: Account): PaymentMode =>
  saisie === "W" || saisie === "X" ? modes[saisie] : "test";

const textOf = (element: XmlElement, name: string): string => childNamed(element, name)?.text.trim() ?? "";

function errorOfFault(fault: XmlElement): Error {
  const detail = childNamed(fault, "detail")?.children[0];
  if (!detail) return new ProviderRefused(textOf(fault, "faultstring") || "SOAP fault");
  const code = textOf(detail, "code");
  const message =
    `${code} ${textOf(detail, "libelle") || textOf(detail, "descriptif") || detail.name}`.trim();
  if (passingFaults.includes(detail.name)) return new Error(message);
  return new ProviderRefused(message, detail.name === "FonctionnelleErreur" ? code : "");
}

type Fields = Readonly<Record<string, string>>;

/** Answers the fields of the result, by their names in lower case: the service's spelling of `idOp` varies. */
async function call(
  { http }: ProviderTools,
  account: Account,
  operation: string,
  fields: Fields,
): Promise<Fields> {
  const inner = Object.entries(fields).map(([name, value]) => `<${name}>${escaped(value)}</${name}>`);
  const { status, text } = await http(`${baseOf(account)}/tpa/services/securite`, {
    method: "POST",
    headers: { "content-type": "text/xml; charset=utf-8", soapaction: '""' },
    body: `<?xml version="1.0" encoding="UTF-8"?><soapenv:Envelope xmlns:soapenv="http://schemas.xmlsoap.org/soap/envelope/" xmlns:pai="${service}"><soapenv:Header/><soapenv:Body><pai:${operation}><arg0>${inner.join("")}</arg0></pai:${operation}></soapenv:Body></soapenv:Envelope>`,
  });
  const root = readXml(text.trim());
  const [fault] = root ? elementsNamed(root, "Fault") : [];
  if (fault) throw errorOfFault(fault);
  const [result] = root ? elementsNamed(root, "return") : [];
  if (!result)
    throw isProviderAway(status) ? new Error(`HTTP ${status}`) : new UnreadableAnswer("HTTP", status);
  return Object.fromEntries(result.children.map((child) => [child.name.toLowerCase(), child.text.trim()]));
}

/** The field `objet` takes fewer than 100 letters without accents, digits and blanks. */
const plainSubject = (text: string): string =>
  text
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[^A-Za-z\d]+/g, " ")
    .slice(0, 99)
    .trim();

const createOperation = (
  tools: ProviderTools,
  account: Account,
  order: PaymentOrder,
  mel: string,
): Promise<Fields> =>
  call(tools, account, "creerPaiementSecurise", {
    exer: String(dateOf(tools.now()).getFullYear()),
    mel,
    montant: String(toMinorUnits(order.amount, decimals)),
    numcli: account["numcli"] ?? "",
    objet: plainSubject(order.purpose),
    refdet: order.payment,
    saisie: account["saisie"] ?? "T",
    urlnotif: order.notification,
    urlredirect: order.back,
  });

function readResult(
  { numcli, refdet, resultrans, montant, saisie, idop }: Fields,
  account: Account,
  reference: string,
): PaymentReport {
  if (idop !== undefined && idop.toLowerCase() !== reference.toLowerCase())
    throw new UnreadableAnswer("idOp", idop);
  return {
    // A payment to another régie is none of ours.
    payment: numcli === account["numcli"] ? (refdet ?? "") : "",
    state: meaningOf("resultrans", resultrans, results),
    amount: fromMinorUnits(montant, decimals),
    currency: "EUR",
    mode: meaningOf("saisie", saisie, modes),
  };
}

export const payfip: PaymentProvider = {
  title: "PayFiP",
  fields: [
    {
      name: "numcli",
      label: { fr: "Numéro de client PayFiP", en: "PayFiP client number" },
      pattern: /^\d{6}$/,
    },
    {
      name: "saisie",
      label: { fr: "Mode", en: "Mode" },
      pattern: /^[TXW]$/,
      options: [
        { value: "T", label: { fr: "Test", en: "Test" } },
        { value: "X", label: { fr: "Activation", en: "Activation" } },
        { value: "W", label: { fr: "Production", en: "Production" } },
      ],
    },
    {
      name: "mel",
      label: {
        fr: "E-mail de la régie, pour qui n'en a pas",
        en: "Mail address of the régie, for people without one",
      },
      pattern: /^[^\s@]{1,40}@[^\s@]{3,39}$/,
    },
    {
      name: "address",
      label: { fr: "Serveur de PayFiP", en: "PayFiP server" },
      pattern: /^https?:\/\/\S{1,200}$/,
      optional: true,
    },
  ],
  minAmount: () => minorUnit(0),
  // Tests and the activation take whole euros only.
  step: (_currency, mode) => minorUnit(mode === "live" ? decimals : 0),
  currencies: ["EUR"],
  openMs: 15 * 60_000,
  proof: "question",
  registersAddress: false,
  modeOf,

  createCheckout: async (tools, account, order) => {
    const { mel = "" } = account;
    const { email = "" } = order;
    const address = email.length >= 6 && email.length <= 80 ? email : mel;
    const { idop: reference } = await createOperation(tools, account, order, address).catch(
      (error: unknown) => {
        if (!(error instanceof ProviderRefused) || error.code !== badEmail || address === mel) throw error;
        return createOperation(tools, account, order, mel);
      },
    );
    if (!reference) throw new UnreadableAnswer("idOp", reference);
    return { page: `${baseOf(account)}/tpa/paiementws.web?idop=${encodeURIComponent(reference)}`, reference };
  },

  fetchStatus: async (tools, account, { id, reference }) => {
    try {
      return readResult(
        await call(tools, account, "recupererDetailPaiementSecurise", { idOp: reference }),
        account,
        reference,
      );
    } catch (error) {
      if (!(error instanceof ProviderRefused) || !Object.hasOwn(statesOfFaults, error.code)) throw error;
      return {
        ...reportWithoutMoney(id, modeOf(account)),
        state: meaningOf("fault", error.code, statesOfFaults),
      };
    }
  },

  hear: (_tools, _account, { query, body }) => {
    const given = [...new URLSearchParams(query), ...new URLSearchParams(body)].find(
      ([name]) => name.toLowerCase() === "idop",
    );
    return given && /^[\w-]{8,64}$/.test(given[1]) ? { reference: given[1] } : "nothing";
  },

  test: async (tools, account) => {
    const { numcli = "" } = account;
    const client = await call(tools, account, "recupererDetailClient", { numCli: numcli });
    return (
      [client["libellen1"], client["libellen2"], client["libellen3"]].filter(Boolean).join(", ") || numcli
    );
  },

  checkSetup: async () => [{ name: "reversals-unseen" }],
};
