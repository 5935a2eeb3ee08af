// Writes an invented invoice in CII and in UBL.
export interface Line {
  readonly name: string;
  readonly note?: string;
  readonly quantity: number;
  readonly unit?: string;
  readonly price: number;
  readonly base?: number;
  readonly amount?: number;
  readonly days?: readonly [string, string];
}

export const colorLine: Line = { name: "Copies couleur", quantity: 4_210, price: 0.0385 };
export const rentLine: Line = {
  name: "Location copieur couleur",
  quantity: 3,
  unit: "MON",
  price: 160,
  days: ["2025-04-01", "2025-06-30"],
};

const firstQuarter = ["2025-01-01", "2025-03-31"] as const;
const amountOf = ({ quantity, price, base = 1, amount = (quantity * price) / base }: Line): string =>
  amount.toFixed(2);
const sumOf = (lines: readonly Line[]): string =>
  lines.reduce((sum, line) => sum + Number(amountOf(line)), 0).toFixed(2);

/** Nests the content in the elements of a path. The last may have attributes. */
const nest = (path: string, ...content: (string | number | undefined)[]): string =>
  content.join("") &&
  path.split("/").reduceRight((inner, tag) => `<${tag}>${inner}</${tag.split(" ")[0]}>`, content.join(""));

export function writeCii(lines: readonly Line[], { type = 380, currency = "EUR" } = {}): string {
  const day = (name: string, date?: string) =>
    nest(`${name}DateTime/udt:DateTimeString format="102"`, date?.replaceAll("-", ""));
  const period = (days: Line["days"]) =>
    nest("BillingSpecifiedPeriod", day("Start", days?.[0]), day("End", days?.[1]));
  const items = lines.map((line, at) =>
    nest(
      "IncludedSupplyChainTradeLineItem",
      nest("AssociatedDocumentLineDocument/LineID", at + 1),
      nest("SpecifiedTradeProduct", nest("Name", line.name), nest("Description", line.note)),
      nest(
        "SpecifiedLineTradeAgreement/NetPriceProductTradePrice",
        nest("ChargeAmount", line.price),
        nest("BasisQuantity", line.base),
      ),
      nest(
        `SpecifiedLineTradeDelivery/BilledQuantity unitCode="${line.unit ?? "C62"}"`,
        line.quantity.toFixed(3),
      ),
      nest(
        "SpecifiedLineTradeSettlement",
        period(line.days),
        nest("SpecifiedTradeSettlementLineMonetarySummation/LineTotalAmount", amountOf(line)),
      ),
    ),
  );
  const urn = "urn:un:unece:uncefact:data:standard";
  return nest(
    `rsm:CrossIndustryInvoice xmlns:rsm="${urn}:CrossIndustryInvoice:100" xmlns:udt="${urn}:UnqualifiedDataType:100" xmlns="${urn}:ReusableAggregateBusinessInformationEntity:100"`,
    nest(
      "rsm:ExchangedDocumentContext/GuidelineSpecifiedDocumentContextParameter/ID",
      "urn:cen.eu:en16931:2017",
    ),
    nest(
      "rsm:ExchangedDocument",
      nest("ID", "F-2025-0412"),
      nest("TypeCode", type),
      day("Issue", "2025-04-02"),
    ),
    nest(
      "rsm:SupplyChainTradeTransaction",
      ...items,
      "<ApplicableHeaderTradeAgreement/><ApplicableHeaderTradeDelivery/>",
      nest(
        "ApplicableHeaderTradeSettlement",
        nest("InvoiceCurrencyCode", currency),
        period(firstQuarter),
        nest("SpecifiedTradeSettlementHeaderMonetarySummation/TaxBasisTotalAmount", sumOf(lines)),
      ),
    ),
  );
}

export function writeUbl(lines: readonly Line[], { type = 380, currency = "EUR" } = {}): string {
  const period = (days: Line["days"]) =>
    nest("cac:InvoicePeriod", nest("StartDate", days?.[0]), nest("EndDate", days?.[1]));
  const amount = (name: string, value: string | number) =>
    nest(`${name}Amount currencyID="${currency}"`, value);
  const items = lines.map((line, at) =>
    nest(
      "cac:InvoiceLine",
      nest("ID", at + 1),
      nest(`InvoicedQuantity unitCode="${line.unit ?? "C62"}"`, line.quantity),
      amount("LineExtension", amountOf(line)),
      period(line.days),
      nest("cac:Item", nest("Description", line.note), nest("Name", line.name)),
      nest("cac:Price", amount("Price", line.price), nest("BaseQuantity", line.base)),
    ),
  );
  const urn = "urn:oasis:names:specification:ubl:schema:xsd";
  return nest(
    `ubl:Invoice xmlns:ubl="${urn}:Invoice-2" xmlns:cac="${urn}:CommonAggregateComponents-2" xmlns="${urn}:CommonBasicComponents-2"`,
    nest("ID", "F-2025-0412"),
    nest("IssueDate", "2025-04-02"),
    nest("InvoiceTypeCode", type),
    nest("DocumentCurrencyCode", currency),
    period(firstQuarter),
    "<cac:AccountingSupplierParty/><cac:AccountingCustomerParty/>",
    nest("cac:LegalMonetaryTotal", amount("TaxExclusive", sumOf(lines)), amount("Payable", sumOf(lines))),
    ...items,
  );
}
