// Hides the layers of a PDF that are not printed (ISO 32000-1 §8.11): a red "Draft" for the screen, a form's hints. poppler draws those
// too.
import type { PdfFile } from "./pdf-file.ts";
import { isArray, isDict, isName, isRef, PdfDamage, type PdfDict, type PdfRef, type PdfValue } from "./pdf-syntax.ts";

/** The catalog with each layer switched as in print; undefined where no layer says how it is printed. */
export function layersAsPrinted(file: PdfFile, catalog: PdfDict): PdfDict | undefined {
  try {
    const layers = file.resolve(catalog.get("OCProperties"));
    const usual = isDict(layers) ? file.resolve(layers.get("D")) : null;
    if (!isDict(layers) || !isDict(usual)) return undefined;
    const all = refsOf(file, layers.get("OCGs"));
    const printed = new Map(all.map((layer) => [layer.ref, isPrinted(file, layer)]));
    if (![...printed.values()].some((each) => each !== undefined)) return undefined;
    const switched = (key: "ON" | "OFF"): readonly PdfRef[] => [
      ...refsOf(file, usual.get(key)).filter(({ ref }) => printed.get(ref) === undefined),
      ...all.filter(({ ref }) => printed.get(ref) === (key === "ON")),
    ];
    const asPrinted = new Map<string, PdfValue>([...usual, ["ON", switched("ON")], ["OFF", switched("OFF")]]);
    return new Map([...catalog, ["OCProperties", new Map([...layers, ["D", asPrinted]])]]);
  } catch (error) {
    if (error instanceof PdfDamage) return undefined;
    throw error;
  }
}

const refsOf = (file: PdfFile, value: PdfValue | undefined): readonly PdfRef[] => {
  const all = file.resolve(value);
  return isArray(all) ? all.filter(isRef) : [];
};

/** Says whether a layer is printed: by its own word for print, else by that for the screen; undefined where it has neither. */
function isPrinted(file: PdfFile, layer: PdfRef): boolean | undefined {
  const dict = file.resolve(layer);
  const usage = isDict(dict) ? file.resolve(dict.get("Usage")) : null;
  for (const [key, state] of [
    ["Print", "PrintState"],
    ["View", "ViewState"],
  ] as const) {
    const said = isDict(usage) ? file.resolve(usage.get(key)) : null;
    const value = isDict(said) ? file.resolve(said.get(state)) : null;
    if (isName(value)) return value.name !== "OFF";
  }
  return undefined;
}
