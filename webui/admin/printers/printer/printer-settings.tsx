// Shows the settings of a printer as text. The operator opens one at a time to edit it.

import { Button, Group, Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import { useSearchParams } from "wouter";
import { ProblemOrConflict } from "#admin/parts/conflict.tsx";
import { EditableFact, Facts } from "#admin/parts/facts.tsx";
import { TitleInput, titleToStore } from "#admin/parts/inputs/name-input.tsx";
import { UnitInput } from "#admin/parts/inputs/unit-input.tsx";
import { Allowed, usePermissions } from "#admin/parts/permissions.tsx";
import { useUnitNames } from "#admin/parts/unit-names.ts";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { useApiAction } from "#shared/actions.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { type Bound, Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { formatNames, nameFormat } from "#words/printing/format-names.ts";
import { troubleSentence } from "#words/printing/ways-round.ts";
import { PrinterSearch } from "../find-printer.tsx";
import { OpenPorts } from "../open-ports.tsx";
import {
  CapabilityFields,
  ColorQuestion,
  leavesColorOpen,
  reportsNoCapabilities,
} from "./capability-fields.tsx";
import { type AccountingFields, PrinterAccounting } from "./printer-accounting.tsx";
import { PrinterFacts } from "./printer-facts.tsx";
import { PrinterContactNotice, UriField } from "./printer-form.tsx";
import { describeUsage, findChangedUsageRules, HoursAndClearance, usageRulesOf } from "./printer-hours.tsx";
import { LoginInputs, PrinterLogin } from "./printer-login.tsx";
import { PrinterOptions } from "./printer-options.tsx";
import { PrinterQrCode } from "./printer-qr-code.tsx";
import { PrinterSnmp } from "./printer-snmp.tsx";
import { isSnmpEdited, type SnmpFields } from "./snmp-fields.ts";

const settingLabels = {
  title: "place.title",
  uri: "admin.printer.uri",
  site: "admin.account.site",
  place: "devices.place",
  comment: "admin.printer.comment",
  usage: "printer.usage",
  format: "printer.format",
  login: "printer.login",
  accounting: "printer.accounting",
  snmp: "admin.printer.snmp",
} as const;
type Setting = keyof typeof settingLabels;

export function PrinterSettings({ printer }: { readonly printer: PrinterView }) {
  const words = useWords();
  const { say } = words;
  const mayChange = usePermissions()("printers.change");
  const { shownOf } = useUnitNames("site");
  const [search] = useSearchParams();
  const texts: Readonly<Record<Setting, string | undefined>> = {
    title: printer.title ?? printer.name,
    uri: printer.uri,
    site: printer.site && shownOf(printer.site),
    place: printer.place,
    comment: printer.comment,
    usage: describeUsage(words, printer),
    format: printer.format ? nameFormat(printer.format) : say("printer.format.automatic"),
    login: printer.login && say("printer.login.as", printer.login),
    accounting: printer.accounting && say("printer.accounting.kept"),
    snmp: printer.snmp && say("admin.printer.snmp.as", { user: printer.snmp.user }),
  };
  return (
    <Stack maw={720}>
      <Facts>
        {(Object.keys(settingLabels) as Setting[]).map((setting) => (
          <EditableFact
            key={setting}
            name={say(settingLabels[setting])}
            value={texts[setting] ?? "–"}
            startsOpen={search.get("edit") === setting}
            edit={mayChange && ((close) => <SettingForm printer={printer} setting={setting} close={close} />)}
          />
        ))}
      </Facts>
      <PrinterFacts printer={printer} />
      <PrinterOptions printer={printer} />
      <OpenPorts printer={printer.name} />
      <Allowed to="printers.change">
        <PrinterQrCode name={printer.name} />
      </Allowed>
    </Stack>
  );
}

const initialValuesOf = (printer: PrinterView) => ({
  version: printer.version,
  title: printer.title ?? "",
  uri: printer.uri,
  site: printer.site ?? "",
  place: printer.place ?? "",
  comment: printer.comment ?? "",
  usage: usageRulesOf(printer),
  format: (printer.format ?? "") as keyof typeof formatNames | "",
  login: { user: printer.login?.user ?? "", password: "" },
  accounting: undefined as AccountingFields | undefined,
  snmp: undefined as SnmpFields | undefined,
});
type Values = ReturnType<typeof initialValuesOf>;

/** Returns the part of the request that changes one setting. The box keeps every field that is left out. */
function toChange(
  printer: PrinterView,
  setting: Setting,
  { title, usage, accounting, snmp, login, ...values }: Values,
) {
  // The saved password is never shown, so fields that were only viewed must not replace it.
  const isLoginEdited = login.password !== "" || login.user !== (printer.login?.user ?? "");
  const loginChange = isLoginEdited ? { login } : {};
  if (setting === "login") return loginChange;
  if (setting === "uri") return { uri: values.uri, ...loginChange };
  if (setting === "title") return { title: titleToStore({ name: printer.name, title }) };
  if (setting === "usage") return findChangedUsageRules(printer, usage);
  if (setting === "accounting") return accounting ? { accounting } : {};
  if (setting === "snmp") return snmp && isSnmpEdited(printer.snmp, snmp) ? { snmp } : {};
  return { [setting]: values[setting] };
}

interface FormProps {
  readonly printer: PrinterView;
  readonly setting: Setting;
  readonly close: () => void;
}

function SettingForm({ printer, setting, close }: FormProps) {
  const { say, labelled } = useWords();
  const form = useFields(initialValuesOf(printer));
  const { values } = form;
  const concernsConnection = setting === "uri" || setting === "login" || setting === "snmp";
  const save = useApiAction(
    "PUT /api/v1/printers/{printer}",
    (version: number) => ({
      params: { printer: printer.name },
      body: { uri: printer.uri, version, keepsDevice: true, ...toChange(printer, setting, values) },
    }),
    (response) => {
      if (concernsConnection && response.sentence !== undefined)
        form.set("version")(response.printer.version);
      else close();
    },
  );
  const { data } = save;
  const fields: Readonly<Record<Setting, ReactNode>> = {
    title: <TitleInput {...form.bind("title")} />,
    uri: (
      <>
        <AddressFields printer={printer} {...form.bind("uri")} />
        {printer.login && <PrinterLogin {...form.bind("login")} hint={say("printer.login.moved")} />}
      </>
    ),
    site: <UnitInput kind="site" {...form.bind("site")} />,
    place: <TextField label={say("devices.place")} {...form.bind("place")} />,
    comment: <TextField {...labelled("admin.printer.comment")} {...form.bind("comment")} />,
    usage: <HoursAndClearance {...values.usage} change={form.set("usage")} />,
    format: (
      <NativeSelectField
        {...labelled("printer.format")}
        data={[
          { value: "", label: say("printer.format.automatic") },
          ...Object.entries(formatNames).map(([value, label]) => ({ value, label })),
        ]}
        {...form.bind("format")}
      />
    ),
    login: <LoginInputs {...form.bind("login")} />,
    accounting: (
      <PrinterAccounting
        saved={printer.accounting}
        fields={values.accounting}
        change={form.set("accounting")}
      />
    ),
    snmp: <PrinterSnmp known={printer.snmp} typed={values.snmp} type={form.set("snmp")} />,
  };
  const mine = values[setting];
  const theirs = initialValuesOf(printer)[setting];
  const isText = typeof mine === "string" && typeof theirs === "string";
  return (
    <Form action={save} onSubmit={form.onSubmit(({ version }) => save.mutate(version))} gap="sm">
      {fields[setting]}
      <ProblemOrConflict
        error={save.error}
        fields={isText ? [{ label: say(settingLabels[setting]), mine, theirs }] : []}
        keep={() => save.mutate(printer.version)}
        take={close}
      />
      {data && <PrinterContactNotice {...data} />}
      <Group gap="xs">
        <SubmitButton size="xs">{say(concernsConnection ? "admin.printer.save" : "page.save")}</SubmitButton>
        <Button variant="subtle" color="gray" size="xs" onClick={close}>
          {say(data ? "page.close" : "page.cancel")}
        </Button>
      </Group>
    </Form>
  );
}

interface AddressProps extends Bound<string> {
  readonly printer: PrinterView;
}

/** A printer that does not answer may have a new address from DHCP, so a search of the network is offered. */
function AddressFields({ printer, value: uri, change }: AddressProps) {
  const { say, language } = useWords();
  const [trouble] = printer.reasons;
  const isLost = printer.state === "unreachable" && /^(?:ipps?|socket|lpd):/.test(printer.uri);
  return (
    <>
      {isLost && (
        <Text>
          {trouble === undefined
            ? say("admin.printer.lost")
            : trouble === "printer-replaced"
              ? say("admin.printer.displaced")
              : troubleSentence(language, trouble)}
        </Text>
      )}
      {isLost && <PrinterSearch chosen={uri} choose={(found) => change(found.uri)} />}
      <UriField value={uri} change={change} />
      {reportsNoCapabilities(printer) && <CapabilityFields value={uri} change={change} />}
      {leavesColorOpen(printer) && <ColorQuestion value={uri} change={change} />}
    </>
  );
}
