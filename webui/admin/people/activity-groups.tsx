// The sentence that says to whom all activities are offered, with the form that changes it.
import { Radio, Stack, Text } from "@mantine/core";
import { callApi } from "#shared/api.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { includesGroup } from "#words/index.ts";
import { UnitsInput } from "../parts/inputs/unit-input.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import classes from "../who-may-what/cards/cards.module.css";
import { everybody } from "../who-may-what/cards/overview.ts";
import { Opener, Sentence, WordForm } from "../who-may-what/cards/sentence.tsx";

const ways = ["staff", "groups", "members"] as const;
type Way = (typeof ways)[number];

interface Offer {
  readonly way: Way;
  readonly groups: readonly string[];
  readonly needsActivity: boolean;
}

export function OfferSentence() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/activities", { query: { limit: 1 } });
  const school = useSchoolGroups();
  const { titleOf } = useUnitNames("group");
  const mayChange = usePermissions()("settings.change");
  if (!data || !school) return null;
  const { activityGroups: groups = [], needsActivity = false } = data;
  // Where only staff print, it needs no group.
  const withoutGroup = school.isStaffOnly ? [everybody] : [];
  const staff = school.staff ? [...new Set([school.staff.group, ...school.staff.groups])] : withoutGroup;
  const isStaff = staff.length === groups.length && staff.every((group) => includesGroup(groups, group));
  const way = groups.length === 0 ? "members" : isStaff ? "staff" : "groups";
  const names = groups.map((group) =>
    group === everybody ? say("activities.offer.everybody") : titleOf(group),
  );
  const label = way === "groups" ? names.join(", ") : say(`activities.offer.${way}`);
  const whom = mayChange ? (
    <Opener label={label} title={say("activities.offer")} className={classes.word}>
      <OfferForm
        offer={{ way, groups: groups.filter((each) => each !== everybody), needsActivity }}
        staff={staff}
      />
    </Opener>
  ) : (
    <b>{label}</b>
  );
  return (
    <Text mb="sm">
      <Sentence text="activities.offer.line" words={{ whom }} />
      {needsActivity && way !== "members" && `${say("activities.needed")}.`}
    </Text>
  );
}

function OfferForm({ offer, staff }: { readonly offer: Offer; readonly staff: readonly string[] }) {
  const { say, labelled } = useWords();
  const form = useFields(offer);
  const { way, groups, needsActivity } = form.values;
  const activityGroups = [...{ staff, groups, members: [] }[way]];
  const save = () => callApi("PUT /api/v1/establishment", { body: { activityGroups, needsActivity } });
  return (
    <WordForm save={way === "groups" && groups.length === 0 ? undefined : save}>
      <Radio.Group
        aria-label={say("activities.offer")}
        value={way}
        onChange={(value) => form.setValues({ way: ways.find((each) => each === value) ?? way })}
      >
        <Stack gap="xs">
          {ways
            .filter((each) => each !== "staff" || staff.length > 0)
            .map((each) => (
              <Radio key={each} value={each} label={say(`activities.offer.${each}`)} />
            ))}
        </Stack>
      </Radio.Group>
      {way === "groups" && (
        <UnitsInput
          kind="group"
          label={say("admin.page.groups")}
          words={groups}
          change={form.set("groups")}
        />
      )}
      {way !== "members" && (
        <SwitchField {...labelled("activities.needed")} {...form.bind("needsActivity")} />
      )}
    </WordForm>
  );
}
