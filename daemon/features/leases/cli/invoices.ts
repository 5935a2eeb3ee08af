// `quoin lease read`, `check`, `invoices` and `remove-invoice`.
import { amount, type Context, choice, command, text, UsageError, upload } from "#cli/declare.ts";
import { defined } from "#domain/defined.ts";
import { formatAmount } from "#words/format.ts";
import type { InvoiceCheckView, InvoiceDraft, TypedCounter } from "../routes.ts";
import { clickKinds, invoiceKinds } from "../rules/lease.ts";
import { formatClickPrice, readSignedClicks } from "../words/clicks.ts";
import { blackPrice, colorPrice, day, figure } from "./options.ts";

export const invoiceVerbs = [
  command("check <printer> [file]", {
    options: {
      file: upload(),
      kind: choice(invoiceKinds, "cli.option.lease-kind").with({ type: "string" }),
      number: text("lease.invoice.number"),
      from: day("lease.invoice.from"),
      to: day("lease.invoice.to"),
      black: figure("cli.option.lease-black", readTypedCounter, "4210, 34702..38912"),
      color: figure("cli.option.lease-color", readTypedCounter, "4210, 34702..38912"),
      "black-charged": figure("cli.option.lease-black-charged", readSignedClicks, "1200"),
      "color-charged": figure("cli.option.lease-color-charged", readSignedClicks, "1200"),
      "black-price": blackPrice,
      "color-price": colorPrice,
      rent: amount("lease.rent"),
      "rent-from": day("lease.invoice.rentFrom"),
      "rent-to": day("lease.invoice.rentTo"),
      refund: amount("lease.invoice.refund"),
      out: text("cli.option.lease-out"),
    },
    async run(context, { printer, document, out, blackCharged, colorCharged, ...typed }) {
      const { client, say } = context;
      const params = { printer };
      const read =
        document &&
        (await client.call("POST /api/v1/leases/{printer}/invoices/preview", { params, document }));
      const lines = read ? describeDraft(context, read) : [];
      const { from, to, ...figures } = { ...read?.invoice, ...defined(typed) };
      if (!from || !to || (figures.black ?? figures.color ?? figures.rent ?? figures.refund) === undefined)
        throw new UsageError([...lines, say("cli.usage.lease-check")].join(" "));
      if (blackCharged !== undefined) figures.black = { ...figures.black, charged: blackCharged };
      if (colorCharged !== undefined) figures.color = { ...figures.color, charged: colorCharged };
      const body = { from, to, ...figures };
      const check = await client.call("POST /api/v1/leases/{printer}/invoices", { params, body });
      lines.push(...describeCheck(check));
      if (out !== undefined) {
        const request = { params: { printer, invoice: check.id } };
        await client.save("GET /api/v1/leases/{printer}/invoices/{invoice}/file", request, out);
        lines.push(say("cli.lease.written", { file: out }));
      }
      return { value: { ...check, read }, lines };
    },
  }),
  command("read <printer> <file>", {
    options: { file: upload() },
    route: "POST /api/v1/leases/{printer}/invoices/preview",
    show: describeDraft,
    failed: ({ sources }) => sources.length === 0,
  }),
  command("invoices <printer>", {
    route: "GET /api/v1/leases/{printer}/invoices",
    show: ({ say }, { invoices }) =>
      invoices.length > 0 ? invoices.map(describeCheck) : say("lease.invoices.none"),
  }),
  command("remove-invoice <printer> <invoice>", {
    route: "DELETE /api/v1/leases/{printer}/invoices/{invoice}",
    rehearsable: true,
    done: "lease.invoice.removed",
  }),
];

/** Parses a number of clicks, or two indexes as in `34702..38912`. */
function readTypedCounter(text: string): TypedCounter | undefined {
  const counts = text.split("..").map(readSignedClicks);
  const [first, second] = counts;
  if (first === undefined || counts.includes(undefined) || counts.length > 2) return undefined;
  return second === undefined ? { clicks: first } : { oldIndex: first, newIndex: second };
}

function describeDraft(
  { say, language }: Context,
  { invoice, problems, unused = [] }: InvoiceDraft,
): string[] {
  const { number, from, to, rent, rentFrom, rentTo } = invoice;
  const counters = clickKinds.map((kind) => {
    const { clicks, oldIndex = 0, newIndex } = invoice[kind] ?? {};
    const figure =
      newIndex === undefined ? clicks : `${clicks ?? newIndex - oldIndex} (${oldIndex}..${newIndex})`;
    const price = invoice[`${kind}PerThousand`];
    const times = price === undefined ? "" : ` × ${formatClickPrice(language, price)}`;
    return figure === undefined ? undefined : `${say(`lease.kind.${kind}`)} ${figure}${times}`;
  });
  const rentDays = rentFrom ? ` (${rentFrom} – ${rentTo})` : "";
  const billedRent =
    rent !== undefined && `${say("lease.billed.rent")} ${formatAmount(language, rent)}${rentDays}`;
  const figures = [number, from && `${from} – ${to}`, ...counters, billedRent].filter(Boolean).join(" · ");
  return [...(figures === "" ? [] : [say("cli.lease.read", { figures })]), ...problems, ...unused];
}

const describeCheck = ({
  id,
  invoice,
  title,
  counters,
  prices,
  notes,
  advice,
}: InvoiceCheckView): string[] => [
  [id, invoice.number, title].filter(Boolean).join(" · "),
  ...[...[...counters, ...prices].map(({ sentence }) => sentence), ...notes, ...advice].map(
    (line) => `  ${line}`,
  ),
];
