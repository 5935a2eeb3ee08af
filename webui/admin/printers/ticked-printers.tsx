// Actions on the ticked printers: one change for all of them, or a copy of another printer's settings.

import { SegmentedControl, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { SharedPrinterChange } from "#features/printers/routes/printer-settings.ts";
import { useApiAction } from "#shared/actions.ts";
import type { Body } from "#shared/api.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { TagsField } from "../parts/inputs/list-fields.tsx";
import { UnitInput } from "../parts/inputs/unit-input.tsx";
import { describeOutcome } from "../parts/lists/bulk-result.ts";
import { usePrinters } from "../parts/queries.ts";
import { useReviewed } from "../parts/review/review.tsx";
import { undoOf } from "../parts/undo.ts";
import { HoursFields } from "./printer/printer-hours.tsx";
import { usePrices } from "./queries.ts";

const route = "POST /api/v1/printers/acts";

interface Props {
  readonly printers: string[];
  readonly done: () => void;
}

export function TickedPrinterActions({ printers, done }: Props) {
  const { say } = useWords();
  const n = printers.length;
  const finish = (close: () => void) => (): void => {
    close();
    done();
  };
  return (
    <>
      <AsideButton label={say("printers.change-one")} title={say("printers.change", { n })}>
        {(close) => <ChangeForm printers={printers} done={finish(close)} />}
      </AsideButton>
      <AsideButton label={say("printers.copy")} title={say("printers.change", { n })}>
        {(close) => <CopyForm printers={printers} done={finish(close)} />}
      </AsideButton>
    </>
  );
}

interface SendingProps extends Props {
  /** Undefined while something is still to be chosen. */
  readonly what: Omit<Body<typeof route>, "printers"> | undefined;
  readonly children: ReactNode;
}

/** Sends the change after a review of whom it harms, and offers its undo. */
function SendingForm({ printers, done, what, children }: SendingProps) {
  const words = useWords();
  const { say } = words;
  const input = { body: { printers, ...what } };
  const act = say("printers.change", { n: printers.length });
  const change = useApiAction(route, input, {
    onSuccess: done,
    toast: (result) => ({
      sentence: describeOutcome(words, result, (n) => say("printers.changed", { n })),
      undo: undoOf(result),
    }),
  });
  const reviewed = useReviewed({ ...change, mutate: () => change.mutate() }, route, input, { act });
  return (
    <Form
      data-no-draft
      action={{ ...reviewed, error: reviewed.error as Error | null }}
      isReady={what !== undefined}
    >
      {children}
      <FormFoot label={act} row={false} />
    </Form>
  );
}

function CopyForm(props: Props) {
  const { say, printerName } = useWords();
  const form = useFields({ model: "" });
  const { model } = form.values;
  const models = usePrinters().map(({ name }) => ({ value: name, label: printerName(name) }));
  return (
    <SendingForm {...props} what={model === "" ? undefined : { copyFrom: model }}>
      <SelectField
        label={say("printers.copy.from")}
        data={models}
        searchable
        limit={50}
        {...form.bind("model")}
      />
      <Text c="dimmed">{say("printers.copy.what")}</Text>
    </SendingForm>
  );
}

const settingLabels = {
  price: "admin.printer.price",
  groups: "right.printer.groups",
  site: "admin.account.site",
  hours: "calendar.hours",
  pinNeeded: "printer.pin-needed",
  cleared: "printer.cleared",
  outOfService: "printers.out-of-service",
} as const;
type Setting = keyof typeof settingLabels;

function ChangeForm(props: Props) {
  const { say, language } = useWords();
  const prices = usePrices().map(({ name }) => ({ value: name, label: priceTitle(language, name) }));
  const knownGroups = [...new Set(usePrinters().flatMap(({ groups = [] }) => groups))];
  const form = useFields({
    setting: "price" as Setting,
    price: "",
    groups: [] as string[],
    site: "",
    hours: [] as NonNullable<SharedPrinterChange["hours"]>,
    isOn: true,
  });
  const { setting, isOn, ...values } = form.values;
  const label = say(settingLabels[setting]);
  const inputs: Readonly<Partial<Record<Setting, ReactNode>>> = {
    price: <SelectField label={label} data={prices} {...form.bind("price")} />,
    groups: (
      <TagsField
        label={label}
        description={say("printers.groups-replaced")}
        value={values.groups}
        onChange={form.set("groups")}
        data={knownGroups}
        maxTags={maxItemsOf("PUT /api/v1/printers/{printer}", "groups")}
        maxLength={maxLengthOf("PUT /api/v1/printers/{printer}", "groups")}
        splitChars={[",", ";"]}
        acceptValueOnBlur
      />
    ),
    site: <UnitInput kind="site" {...form.bind("site")} />,
    hours: <HoursFields {...form.bind("hours")} />,
  };
  const value = setting in values ? values[setting as keyof typeof values] : isOn;
  const isMissing = setting === "price" && value === "";
  return (
    <SendingForm {...props} what={isMissing ? undefined : { change: { [setting]: value } }}>
      <NativeSelectField
        label={say("printers.setting")}
        data={Object.entries(settingLabels).map(([name, key]) => ({ value: name, label: say(key) }))}
        {...form.bind("setting")}
      />
      {inputs[setting] ?? (
        <SegmentedControl
          aria-label={label}
          value={String(isOn)}
          onChange={(chosen) => form.set("isOn")(chosen === "true")}
          data={[
            { value: "true", label: say("printers.on") },
            { value: "false", label: say("printers.off") },
          ]}
        />
      )}
    </SendingForm>
  );
}
