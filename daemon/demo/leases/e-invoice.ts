// Writes a small invoice in UBL, to be dropped on a lease.
import type { Period } from "#domain/calendar.ts";
import { sumBy } from "#domain/sum.ts";

interface Line {
  readonly name: string;
  readonly quantity: number;
  /** In euros. */
  readonly price: number;
}

const urn = "urn:oasis:names:specification:ubl:schema:xsd";

const amountOf = ({ quantity, price }: Line): string => (quantity * price).toFixed(2);

const writeLine = (line: Line, place: number): string => `
  <cac:InvoiceLine>
    <cbc:ID>${place + 1}</cbc:ID>
    <cbc:InvoicedQuantity unitCode="C62">${line.quantity}</cbc:InvoicedQuantity>
    <cbc:LineExtensionAmount currencyID="EUR">${amountOf(line)}</cbc:LineExtensionAmount>
    <cac:Item><cbc:Name>${line.name}</cbc:Name></cac:Item>
    <cac:Price><cbc:PriceAmount currencyID="EUR">${line.price}</cbc:PriceAmount></cac:Price>
  </cac:InvoiceLine>`;

export function writeUblInvoice(number: string, { from, to }: Period, lines: readonly Line[]): string {
  const total = sumBy(lines, (line) => Number(amountOf(line)));
  return `<Invoice xmlns="${urn}:Invoice-2"
  xmlns:cac="${urn}:CommonAggregateComponents-2" xmlns:cbc="${urn}:CommonBasicComponents-2">
  <cbc:ID>${number}</cbc:ID>
  <cbc:IssueDate>${to}</cbc:IssueDate>
  <cbc:InvoiceTypeCode>380</cbc:InvoiceTypeCode>
  <cbc:DocumentCurrencyCode>EUR</cbc:DocumentCurrencyCode>
  <cac:InvoicePeriod><cbc:StartDate>${from}</cbc:StartDate><cbc:EndDate>${to}</cbc:EndDate></cac:InvoicePeriod>
  <cac:AccountingSupplierParty/>
  <cac:AccountingCustomerParty/>
  <cac:LegalMonetaryTotal>
    <cbc:PayableAmount currencyID="EUR">${total.toFixed(2)}</cbc:PayableAmount>
  </cac:LegalMonetaryTotal>${lines.map(writeLine).join("")}
</Invoice>
`;
}
