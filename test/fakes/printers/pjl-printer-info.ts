// The fake PJL printer's responses to INFO, formatted as in HP's "Printer Job Language Technical Reference
// Manual".

const table = (...entries: readonly (readonly [head: string, ...options: readonly string[]])[]): string =>
  entries
    .map(([head, ...options]) => {
      const count =
        options.length === 0
          ? ""
          : ` [${options.length} ${head.startsWith("COPIES") || head.startsWith("QTY") ? "RANGE" : "ENUMERATED"}]`;
      return [`${head}${count}`, ...options.map((option) => `\t${option}`)].join("\r\n");
    })
    .join("\r\n");

export const config = table(
  ["IN TRAYS", "INTRAY1 MP", "INTRAY2 PC"],
  ["DUPLEX"],
  ["PAPERS", "LETTER", "A4", "A5", "COM10"],
  ["LANGUAGES", "PCL", "PCLXL", "POSTSCRIPT", "PDF"],
  ["USTATUS", "DEVICE", "JOB", "PAGE", "TIMED"],
  ["MEMORY=134217728"],
);

export const variables = table(
  ["COPIES=1", "1", "999"],
  ["QTY=1", "1", "999"],
  ["PAPER=A4", "LETTER", "A4", "A5"],
  ["DUPLEX=OFF", "OFF", "ON"],
  ["BINDING=LONGEDGE", "LONGEDGE", "SHORTEDGE"],
  ["RENDERMODE=COLOR", "COLOR", "GRAYSCALE"],
  ["PERSONALITY=AUTO", "AUTO", "PCL", "POSTSCRIPT", "PDF"],
);

/**
 * PJL variables of a printer model with trays and a finisher. No real printer of this kind was recorded; the
 * values are taken from Ricoh's PPD files in Debian's openprinting-ppds package.
 */
export const finisherVariables = table(
  ["COPIES=1", "1", "999"],
  ["QTY=1", "1", "999"],
  ["PAPER=A4", "LETTER", "A4"],
  ["TRAY=ALL", "ALL", "BYPASS", "TRAY1", "TRAY2"],
  ["MEDIATYPE=PLAINORRECYCLED", "PLAINORRECYCLED", "LETTERHEAD", "CARDSTOCK", "THICK2"],
  ["OUTBIN=SYSDEFAULT", "SYSDEFAULT", "UPPER", "FINISHERSHIFT"],
  ["STAPLE=OFF", "OFF", "LEFTTOP", "LEFT2PORT", "BOOKLET", "STAPLELESSLEFTTOPSLANTPORT"],
  ["PUNCH=OFF", "OFF", "LEFTPORT"],
);

/** Variables of a model without colour, duplex or a copies setting. */
export const plainVariables = table(["PAPER=A4", "LETTER", "A4"], ["TIMEOUT=15", "5", "300"]);
