// Asks for the capabilities of a printer that reports none: they become part of its address.
import { Checkbox, Fieldset, Group, NativeSelect, Stack, Text } from "@mantine/core";
import type { PrinterView } from "../../../daemon/features/printers/routes/printers.ts";
import { useWords } from "../../shared/words.tsx";

const languages = [
  { value: "PDF", label: "PDF" },
  { value: "POSTSCRIPT", label: "PostScript" },
  { value: "PCLXL", label: "PCL 6 (PCL XL)" },
  { value: "PCL", label: "PCL 5" },
] as const;

/** Says whether a printer reports no capabilities: it is on a bare connection. Of any other the box hears, or its cable tells. */
export const isMute = ({ uri, askedAt, formats }: PrinterView): boolean =>
  askedAt === undefined && formats !== undefined && /^(?:socket|lpd):\/\/(?!localhost\b)/.test(uri);

/** Fields for format, colour and sides; each changes a parameter of the printer's URI. */
export function MutePrinter({
  uri,
  change,
}: {
  readonly uri: string;
  readonly change: (uri: string) => void;
}) {
  const { say } = useWords();
  if (!URL.canParse(uri)) return null;
  const at = new URL(uri);
  const put = (name: string, value: string | undefined): void => {
    if (value === undefined) at.searchParams.delete(name);
    else at.searchParams.set(name, value);
    change(at.href);
  };
  const able = (name: "color" | "duplex", label: string) => (
    <Checkbox
      label={label}
      checked={at.searchParams.get(name) !== "no"}
      onChange={(event) => put(name, event.currentTarget.checked ? undefined : "no")}
    />
  );
  return (
    <Fieldset legend={say("mute.head")}>
      <Stack gap="sm">
        <Text size="sm">{say("mute.hint")}</Text>
        <NativeSelect
          label={say("mute.takes")}
          data={languages}
          value={at.searchParams.get("takes") ?? "PDF"}
          onChange={({ currentTarget: { value } }) => put("takes", value === "PDF" ? undefined : value)}
        />
        <Group>
          {able("color", say("portal.in-color"))}
          {/* Nothing in LPD asks for second sides. */}
          {at.protocol === "socket:" && able("duplex", say("portal.two-sided"))}
        </Group>
      </Stack>
    </Fieldset>
  );
}
