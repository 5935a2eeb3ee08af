// The drawer with the group of settings that the URL names. Every page of the console and the wizard has it.
import { useAddressParams } from "#shared/address.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { Aside } from "../frame/drawer.tsx";
import { usePermissions } from "../permissions.tsx";
import { settingGroupNames, settingGroups } from "./setting-groups.ts";

const SettingGroup = lazySection(() => import("./setting-group.tsx").then((file) => file.SettingGroup));

export function SettingsDrawer() {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  const group = settingGroupNames.find(
    (each) => each === params.get("settings") && !settingGroups[each].isOnPage,
  );
  const may = usePermissions();
  return (
    <Aside
      title={group ? say(`settings.group.${group}`) : ""}
      close={() => put({ settings: "", setting: "", of: "" })}
      size={600}
    >
      {group && may("settings.change") && <SettingGroup key={group} group={group} />}
    </Aside>
  );
}
