// `quoin lease read`, `check`, `invoices` and `remove-invoice`.
import { parseAmountArgument } from "../../../cli/amounts.ts";
import { type Cli, type Context, type RunCommand, UsageError } from "../../../cli/context.ts";
import { readFileArgument } from "../../../cli/list-files.ts";
import { defined } from "../../../domain/defined.ts";
import { clickKinds } from "../../../domain/printers/lease.ts";
import { formatClickPrice, readClickPrice, readClicks } from "../../../words/clicks.ts";
import { formatAmount } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import type { InvoiceCheckView, InvoiceDraft, TypedCounter } from "../routes.ts";
import { parseDayOption, parseOption, textOption, withPrinter } from "./options.ts";

export const addInvoiceCommands = (lease: Cli, run: RunCommand, language: Language): Cli =>
  addCheckCommand(lease, run, language)
    .command(
      "read <printer> <file>",
      say(language, "cli.help.lease.read"),
      (y) => withPrinter(y).positional("file", { type: "string", demandOption: true }),
      run(async (context, { printer, file }) => {
        const value = await readDraft(context, printer, file);
        return {
          value,
          lines: describeDraft(context.language, value),
          code: value.sources.length > 0 ? 0 : 1,
        };
      }),
    )
    .command(
      "invoices <printer>",
      say(language, "cli.help.lease.invoices"),
      withPrinter,
      run(async (context, { printer }) => {
        const value = await context.client.call("GET /api/v1/leases/{printer}/invoices", {
          params: { printer },
        });
        const lines = value.invoices.flatMap(describeCheck);
        return { value, lines: lines.length > 0 ? lines : [say(context.language, "lease.invoices.none")] };
      }),
    )
    .command(
      "remove-invoice <printer> <invoice>",
      say(language, "cli.help.lease.remove-invoice"),
      (y) => withPrinter(y).positional("invoice", { type: "string", demandOption: true }),
      run(async (context, { printer, invoice }) => ({
        value: await context.client.call("DELETE /api/v1/leases/{printer}/invoices/{invoice}", {
          params: { printer, invoice },
        }),
        lines: [say(context.language, "lease.invoice.removed")],
      })),
    );

const addCheckCommand = (lease: Cli, run: RunCommand, language: Language): Cli =>
  lease.command(
    "check <printer> [file]",
    say(language, "cli.help.lease.check"),
    (y) =>
      withPrinter(y)
        .positional("file", { type: "string" })
        .options({
          number: textOption(language, "lease.invoice.number"),
          from: textOption(language, "lease.invoice.from"),
          to: textOption(language, "lease.invoice.to"),
          black: textOption(language, "cli.option.lease-black"),
          color: textOption(language, "cli.option.lease-color"),
          "black-price": textOption(language, "lease.price.black"),
          "color-price": textOption(language, "lease.price.color"),
          rent: textOption(language, "lease.rent"),
          "rent-from": textOption(language, "lease.invoice.rentFrom"),
          "rent-to": textOption(language, "lease.invoice.rentTo"),
          out: textOption(language, "cli.option.lease-out"),
        }),
    run(async (context, { printer, file, out, ...args }) => {
      const typed = defined({
        number: args.number,
        from: parseDayOption(context, args.from),
        to: parseDayOption(context, args.to),
        black: parseOption(context, args.black, readTypedCounter, "4210, 34702..38912"),
        color: parseOption(context, args.color, readTypedCounter, "4210, 34702..38912"),
        blackPerThousand: parseOption(context, args["black-price"], readClickPrice, "0.00385"),
        colorPerThousand: parseOption(context, args["color-price"], readClickPrice, "0.0385"),
        rent: args.rent === undefined ? undefined : parseAmountArgument(context, args.rent),
        rentFrom: parseDayOption(context, args["rent-from"]),
        rentTo: parseDayOption(context, args["rent-to"]),
      });
      const read = file === undefined ? undefined : await readDraft(context, printer, file);
      const lines = read ? describeDraft(context.language, read) : [];
      const { from, to, ...figures } = { ...read?.invoice, ...typed };
      if (!from || !to || (figures.black ?? figures.color ?? figures.rent) === undefined)
        throw new UsageError([...lines, say(context.language, "cli.usage.lease-check")].join(" "));
      const check = await context.client.call("POST /api/v1/leases/{printer}/invoices", {
        params: { printer },
        body: { from, to, ...figures },
      });
      lines.push(...describeCheck(check));
      if (out !== undefined) {
        await context.client.save(
          "GET /api/v1/leases/{printer}/invoices/{invoice}/file",
          { params: { printer, invoice: check.id } },
          out,
        );
        lines.push(say(context.language, "cli.lease.written", { file: out }));
      }
      return { value: { ...check, ...defined({ read }) }, lines };
    }),
  );

/** Parses a number of clicks, or two indexes as in `34702..38912`. */
function readTypedCounter(text: string): TypedCounter | undefined {
  const counts = text.split("..").map(readClicks);
  const [first, second] = counts;
  if (first === undefined || counts.includes(undefined) || counts.length > 2) return undefined;
  return second === undefined ? { clicks: first } : { oldIndex: first, newIndex: second };
}

const readDraft = async (context: Context, printer: string, file: string): Promise<InvoiceDraft> =>
  context.client.call("POST /api/v1/leases/{printer}/invoices/preview", {
    params: { printer },
    document: await readFileArgument(context, file),
  });

function describeDraft(language: Language, { invoice, problems }: InvoiceDraft): string[] {
  const { number, from, to, rent, rentFrom, rentTo } = invoice;
  const counters = clickKinds.map((kind) => {
    const { clicks, oldIndex = 0, newIndex } = invoice[kind] ?? {};
    const figure =
      newIndex === undefined ? clicks : `${clicks ?? newIndex - oldIndex} (${oldIndex}..${newIndex})`;
    const price = invoice[`${kind}PerThousand`];
    const times = price === undefined ? "" : ` × ${formatClickPrice(language, price)}`;
    return figure === undefined ? undefined : `${say(language, `lease.kind.${kind}`)} ${figure}${times}`;
  });
  const rentDays = rentFrom ? ` (${rentFrom} – ${rentTo})` : "";
  const billedRent =
    rent !== undefined && `${say(language, "lease.billed.rent")} ${formatAmount(language, rent)}${rentDays}`;
  const figures = [number, from && `${from} – ${to}`, ...counters, billedRent].filter(Boolean).join(" · ");
  return [...(figures === "" ? [] : [say(language, "cli.lease.read", { figures })]), ...problems];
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
