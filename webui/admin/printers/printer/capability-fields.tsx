// Lets the administrator enter the capabilities of a printer that reports none. They are stored as parameters
// of its URI.
import { Fieldset, Group, NativeSelect, Stack, Text } from "@mantine/core";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";

const languages = [
  { value: "PDF", label: "PDF" },
  { value: "POSTSCRIPT", label: "PostScript" },
  { value: "PCLXL", label: "PCL 6 (PCL XL)" },
  { value: "PCL", label: "PCL 5" },
] as const;

/**
 * Says whether a printer cannot report its capabilities because it uses a raw socket or LPD. Other printers
 * report them over the network or their cable.
 */
export const reportsNoCapabilities = ({ uri, askedAt, formats }: PrinterView): boolean =>
  askedAt === undefined && formats !== undefined && /^(?:socket|lpd):\/\/(?!localhost\b)/.test(uri);

/** Says whether a printer reports all but its colour, which its address can state or states already. */
export const leavesColorOpen = (printer: PrinterView): boolean =>
  !reportsNoCapabilities(printer) &&
  /^(?:socket|lpd|usb):(?!\/\/localhost\b)/.test(printer.uri) &&
  (printer.colorUnknown === true || /[?&]color=/.test(printer.uri));

function withParam(uri: string, name: string, value: string | undefined): string {
  const url = new URL(uri);
  if (value === undefined) url.searchParams.delete(name);
  else url.searchParams.set(name, value);
  return url.href;
}

/** Asks whether a printer has colour. */
export function ColorQuestion({ value: uri, change }: Bound<string>) {
  const { say } = useWords();
  if (!URL.canParse(uri)) return null;
  return (
    <NativeSelect
      label={say("printer.color.question")}
      description={say("printer.color.hint")}
      data={[
        { value: "", label: say("printer.color.unknown") },
        { value: "yes", label: say("portal.in-color") },
        { value: "no", label: say("portal.in-black") },
      ]}
      value={new URL(uri).searchParams.get("color") ?? ""}
      onChange={({ currentTarget: { value } }) => change(withParam(uri, "color", value || undefined))}
    />
  );
}

/**
 * Fields for a printer's document format and its colour and two-sided support. Each is stored as a parameter
 * of the printer's URI.
 */
export function CapabilityFields({ value: uri, change }: Bound<string>) {
  const { say } = useWords();
  if (!URL.canParse(uri)) return null;
  const url = new URL(uri);
  const setParam = (name: string, value: string | undefined): void => change(withParam(uri, name, value));
  const lacksPjl = url.searchParams.get("pjl") === "no";
  const renderCheckbox = (name: "color" | "duplex", label: string) => (
    <CheckboxField
      label={label}
      value={url.searchParams.get(name) !== "no"}
      change={(isOn) => setParam(name, isOn ? undefined : "no")}
    />
  );
  return (
    <Fieldset legend={say("mute.head")}>
      <Stack gap="sm">
        <Text size="sm">{say("mute.hint")}</Text>
        <NativeSelect
          label={say("mute.takes")}
          data={languages}
          value={url.searchParams.get("takes") ?? "PDF"}
          onChange={({ currentTarget: { value } }) => setParam("takes", value === "PDF" ? undefined : value)}
        />
        <Group>
          {renderCheckbox("color", say("portal.in-color"))}
          {/* Without PJL, as over LPD, there is no way to request two-sided printing. */}
          {url.protocol === "socket:" && !lacksPjl && renderCheckbox("duplex", say("portal.two-sided"))}
        </Group>
        <CheckboxField
          label={say("mute.prints-pjl")}
          value={lacksPjl}
          change={(isOn) => setParam("pjl", isOn ? "no" : undefined)}
        />
      </Stack>
    </Fieldset>
  );
}
