// The drawers over the table of places: the forms that add a device, and the records that have no page.
import { Stack } from "@mantine/core";
import { Redirect, useLocation, useSearchParams } from "wouter";
import type { DevicePlace } from "#features/terminals/routes/site-devices.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { CopierForm } from "../copiers/copier-form.tsx";
import { CopierRecord } from "../copiers/copier-record.tsx";
import { ReloadableForm } from "../parts/conflict.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { Allowed, UnlessShared } from "../parts/permissions.tsx";
import { printerUrl } from "../parts/urls.ts";
import { PrinterForm } from "../printers/printer/printer-form.tsx";
import { TerminalScreens } from "../terminals/screens.tsx";
import { useDeviceAct } from "../terminals/terminal-box.tsx";
import { DeviceRecord, TerminalDevices } from "../terminals/terminal-devices.tsx";
import { TerminalForm } from "../terminals/terminal-form.tsx";

export function DeviceDrawers({ places }: { readonly places: readonly DevicePlace[] }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const { open = "", adding, show, close, addressOf } = useAside();
  const asked = useSearchParams()[0].get("add");
  const added = asked === "printer" || asked === "copier" ? asked : "terminal";
  const copier = places.flatMap(({ copiers }) => copiers).find(({ name }) => open === `copier:${name}`);
  const { title = "", terminal } = places.find((each) => each.terminal?.name === open.split("/")[0]) ?? {};
  const devices = terminal?.devices.filter(({ name }) => name === open) ?? [];
  const actOf = useDeviceAct();
  if (copier?.printer && places.some(({ printers }) => printers.includes(copier.printer ?? "")))
    return <Redirect to={`${printerUrl(copier.printer)}?tab=copier`} replace />;
  return (
    <>
      <Aside title={say(`admin.${added}s.add`)} opened={adding} close={close}>
        {added === "printer" && <PrinterForm done={(name) => navigate(printerUrl(name))} />}
        {added === "copier" && <CopierForm done={(name) => show(`copier:${name}`)} />}
        {added === "terminal" && adding && <TerminalForm done={show} />}
      </Aside>
      <Aside title={copier?.title ?? ""} close={close}>
        {copier && <CopierRecord key={open} copier={copier} done={close} />}
      </Aside>
      <Aside title={title} close={close}>
        {terminal &&
          (devices.length > 0 ? (
            <Stack key={open}>
              {devices.map((device) => (
                <DeviceRecord key={device.box} terminal={terminal} device={device} />
              ))}
              <Allowed to="equipment.change">
                <AtMainBox act={actOf(devices[0]?.box)} />
                <PageLink href={addressOf(terminal.name)} size="sm">
                  {say("admin.fix.terminal")}
                </PageLink>
              </Allowed>
            </Stack>
          ) : (
            <Allowed to="equipment.change">
              <UnlessShared thing={terminal}>
                <Stack key={terminal.name}>
                  <ReloadableForm>
                    <TerminalForm terminal={terminal} done={close} />
                  </ReloadableForm>
                  <TerminalDevices terminal={terminal} />
                  <TerminalScreens terminal={terminal} />
                </Stack>
              </UnlessShared>
            </Allowed>
          ))}
      </Aside>
    </>
  );
}
