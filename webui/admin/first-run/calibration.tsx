// A printer that the setup wizard added, with its calibration, which shows that it prints.
import { Stack, Text } from "@mantine/core";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { PrinterCalibration, useCalibrating } from "../printers/printer/printer-calibration.tsx";

export function AddedPrinter({ printer }: { readonly printer: PrinterView }) {
  const { name, title = name } = printer;
  const calibrating = useCalibrating(name);
  return (
    <Stack gap={4} role="group" aria-label={title}>
      <Text fw={500} truncate>
        {title}
      </Text>
      <PrinterCalibration printer={printer} calibrating={calibrating} />
    </Stack>
  );
}
