// Offers what is plugged into a box and not used yet, where that box stands. If only one terminal fits a device,
// one click sets it up; otherwise a drawer asks.
import { Button, Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PluggedInView } from "#features/terminals/routes/readers.ts";
import type { DevicePlace } from "#features/terminals/routes/site-devices.ts";
import { type Action, useApiAction } from "#shared/actions.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { nameDevice } from "#words/printing/device-names.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { AtMainBox, useIsElsewhere } from "../parts/main-box.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { slowPollMs } from "../parts/queries.ts";
import { InstallPrinterButton } from "../printers/printer/printer-form.tsx";
import { atBoxOf, toNewDevice } from "../terminals/device-names.ts";
import { pluggedInDevicesQuery } from "../terminals/queries.ts";
import { useDeviceAct } from "../terminals/terminal-box.tsx";
import { TerminalForm } from "../terminals/terminal-form.tsx";
import { columnOfKind, type Tile } from "./tiles.tsx";

type Installation = PluggedInView & { readonly terminal: string };

const identify = ({ vendorId, productId, serialNumber, port }: PluggedInView): string =>
  [`${vendorId}:${productId}`, serialNumber, port].filter(Boolean).join(" ");

/** Finds the one place that lacks such a device. The box's own terminals come before those that have no box. */
function findVacancy(places: readonly DevicePlace[], { kind, box }: PluggedInView): DevicePlace | undefined {
  const lacking = places.filter(
    ({ terminal }) => terminal && !terminal.shared && !terminal.devices.some((each) => each.kind === kind),
  );
  const own = lacking.filter(({ boxes }) => boxes.some(({ id }) => id === box));
  const isAlone = places.every(({ boxes }) => boxes.every(({ id }) => id === box));
  const [only, another] = own.length === 0 && isAlone ? lacking : own;
  return another ? undefined : only;
}

function useNewPrinters(enabled: boolean): Tile[] {
  const { say } = useWords();
  const query = { pluggedIn: true };
  const { data } = useApi("GET /api/v1/discovery/printers", { query, refetchInterval: slowPollMs, enabled });
  const unused = data?.printers.filter(({ added }) => added === undefined) ?? [];
  return unused.map((found) => ({
    key: found.uri,
    column: "printer",
    title: say("devices.new.printer"),
    label: found.model ?? found.name,
    offer: <InstallPrinterButton found={found} />,
    isNew: true,
  }));
}

export function usePluggedIn(places: readonly DevicePlace[]) {
  const { say } = useWords();
  const aside = useAside();
  const may = usePermissions();
  const actOf = useDeviceAct();
  const isElsewhere = useIsElsewhere();
  const { devices = [] } =
    useQuery({ ...pluggedInDevicesQuery, enabled: may("equipment.change") }).data ?? {};
  const printers = useNewPrinters(may("printers.change"));
  const keyOf = (device: PluggedInView): string => `${device.box} ${identify(device)}`;
  const install = useApiAction(
    "POST /api/v1/terminals/{terminal}/devices",
    (device: Installation) => ({
      params: { terminal: device.terminal },
      ...atBoxOf(device),
      body: toNewDevice(device),
    }),
    ({ name }) => aside.show(name),
  );
  const offers = devices.map((found): [DevicePlace | undefined, Tile] => {
    const isUnknown = !found.known && found.kind === "reader";
    // A bare serial adapter is tried as a coin acceptor, which the box installs only if one answers.
    const device = { ...found, ...(isUnknown && found.could?.find(({ kind }) => kind === "cash")) };
    const isNew = !isUnknown || device.kind === "cash";
    const place = findVacancy(places, device);
    // For the device of another box, the drawer may have to lead to a main box.
    const terminal = isElsewhere(actOf(device.box)) ? undefined : place?.terminal?.name;
    const key = keyOf(device);
    const ask = (): void => aside.show(key);
    const offer = (
      <Button
        key={key}
        size="xs"
        variant={isNew ? "filled" : "default"}
        loading={install.isPending && keyOf(install.variables) === key}
        onClick={() => (terminal ? install.mutate({ ...device, terminal }, { onError: ask }) : ask())}
      >
        {say(terminal ? "devices.install.here" : "devices.install")}
      </Button>
    );
    const title = say(`devices.new.${isUnknown ? "other" : device.kind}`);
    return [
      place ?? places.find(({ boxes }) => boxes.some(({ id }) => id === device.box)),
      {
        key,
        at: aside.addressOf(key),
        column: columnOfKind(device.kind),
        title,
        label: device.name ?? "",
        offer,
        isNew,
      },
    ];
  });
  for (const tile of printers)
    offers.push([places.find(({ boxes }) => boxes.some(({ here }) => here)), tile]);
  const opened = devices.find((device) => keyOf(device) === aside.open);
  const close = (): void => {
    install.reset();
    aside.close();
  };
  return {
    tilesOf: (place: DevicePlace): Tile[] => offers.flatMap(([at, tile]) => (at === place ? tile : [])),
    drawer: (
      <Aside title={opened?.name ?? say("devices.install")} close={close}>
        {opened && (
          <AtMainBox act={actOf(opened.box)}>
            <InstallForm key={aside.open} found={opened} places={places} install={install} />
          </AtMainBox>
        )}
      </Aside>
    ),
  };
}

interface FormProps {
  readonly found: PluggedInView;
  readonly places: readonly DevicePlace[];
  readonly install: Action<Installation, { done: true; name: string }>;
}

function InstallForm({ found, places, install }: FormProps) {
  const { say, language } = useWords();
  // A session runs at one box, so a terminal that another box runs is no choice.
  const choices = places.flatMap(({ title, terminal }) =>
    terminal && !terminal.shared && (terminal.box ?? found.box) === found.box
      ? { value: terminal.name, label: title }
      : [],
  );
  const [driver, setDriver] = useState(found.driver);
  const [terminal, setTerminal] = useState(
    findVacancy(places, found)?.terminal?.name ?? choices[0]?.value ?? "",
  );
  const { could = [] } = found;
  const installAt = (name: string): void => {
    setTerminal(name);
    install.mutate({ ...found, ...could.find((each) => each.driver === driver), terminal: name });
  };
  return (
    <Stack>
      {could.length > 1 && (
        <NativeSelectField
          label={say("payment-device.kind")}
          data={could.map((each) => ({ value: each.driver, label: nameDevice(language, each) }))}
          value={driver}
          change={setDriver}
        />
      )}
      <LongSelect
        isOptional
        label={say("devices.place")}
        data={[{ value: "", label: say("devices.place.new") }, ...choices]}
        value={terminal}
        change={setTerminal}
      />
      {terminal === "" ? (
        <TerminalForm done={installAt} />
      ) : (
        <Form data-no-draft action={install} onSubmit={() => installAt(terminal)}>
          <FormFoot label={say("devices.install")} />
        </Form>
      )}
      <AdvancedSection>{identify(found)}</AdvancedSection>
    </Stack>
  );
}
