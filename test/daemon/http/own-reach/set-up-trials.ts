// The trials that set up a side's queue, terminal, copier, till, price, group, activity and rules, and remove them.
import type { Side, Trial, Trials } from "./trial.ts";

const ofSite = (body?: object): Trial => ({ only: "sites", ...(body && { body }) });
const ofClub = ({ site }: Side): Trial => ({ params: { name: `${site}-club`, group: `${site}-club` } });
const ofEmptyUnit = ({ site }: Side): Trial => ({ params: { name: `${site}-empty` } });
const ofKiosk = ({ site }: Side): Trial => ({ params: { till: `${site}-kiosk` } });
const ruleOf = ({ site, department }: Side) => ({
  id: site,
  when: { departments: [department], pagesOver: 100 },
  action: { do: "refuse" },
});

export const setUpTrials: Trials = {
  "PUT /queues/{queue}": ({ printer }) => ofSite({ mode: "direct", printers: [printer], title: "Own" }),
  "GET /queues/{queue}/windows-scripts": () => ({ ...ofSite(), query: "host=print.example" }),
  "PUT /terminals/{terminal}": ({ printer }) => ofSite({ printers: [printer] }),
  "POST /terminals/{terminal}/screens": () => ofSite(),
  "GET /terminals/{terminal}/screens": () => ofSite(),
  "POST /terminals/{terminal}/screens/{screen}/unencrypted": (side) => ({
    ...ofSite(),
    params: { screen: side.answerOf("GET /terminals/{terminal}/screens").screens[0].id },
  }),
  "DELETE /terminals/{terminal}/screens/{screen}": (side) => ({
    ...ofSite(),
    params: { screen: side.answerOf("GET /terminals/{terminal}/screens").screens[0].id },
  }),
  "PUT /copiers/{copier}": ({ printer, site }) =>
    ofSite({ printer, terminal: site, address: `${site}.example`, interface: "codes" }),
  "POST /copiers/{copier}/recording": () => ofSite(),
  "POST /copiers/proposal": ({ box }) => {
    Object.assign(box.deps.copiers, {
      propose: async () => ({ name: "ricoh", title: "Ricoh", countsCopies: true }),
    });
    return { ...ofSite({ address: "copier.example" }), isOwn: true };
  },
  "PUT /tills/{till}": (side) => ({ ...ofKiosk(side), body: { paysOut: true }, isOwn: true }),
  "PUT /prices/{price}": () => ({ body: { mono: 100, color: 200 }, isOwn: true }),
  "POST /prices/preview": () => ({ raw: "name,mono,color\ncheap,0.01,0.02\n", isOwn: true }),
  "PUT /groups/{name}": async (side) => {
    const clubs = [`${side.site}-club`];
    await side.asOwner(`PATCH users/${side.colleague}`, { groups: clubs, activities: clubs });
    return { ...ofClub(side), body: { title: `Club of ${side.site}`, parents: ["pupils"] } };
  },
  "PUT /activities/{name}": (side) => ({
    ...ofClub(side),
    body: { title: `Club of ${side.site}` },
  }),
  "POST /departments/{name}/group": ({ department }) => ({ params: { name: department } }),
  "PUT /grants/{group}": (side) => ({ ...ofClub(side), body: { amount: 100 } }),
  "PUT /rights/{group}": (side) => ({
    ...ofClub(side),
    ...ofSite({ printer: side.printer, ticks: { fax: false } }),
  }),
  "PUT /rules": (side) => ({ body: { rules: [ruleOf(side)] } }),
  "POST /rules/trial": () => ({
    body: { rule: { id: "all", when: {}, action: { do: "refuse" } } },
    isOwn: true,
  }),
};

const removeEmpty =
  (units: "groups" | "activities") =>
  async (side: Side): Promise<Trial> => {
    await side.asAdministrator(`PUT ${units}/${side.site}-empty`, {});
    return ofEmptyUnit(side);
  };

export const removalTrials: Trials = {
  "DELETE /grants/{group}": ofClub,
  "DELETE /groups/{name}": removeEmpty("groups"),
  "DELETE /activities/{name}": removeEmpty("activities"),
  "DELETE /prices/{price}": () => ({}),
  "DELETE /tills/{till}": ofKiosk,
  "DELETE /copiers/{copier}": () => ofSite(),
  "DELETE /terminals/{terminal}": () => ofSite(),
  "DELETE /queues/{queue}": () => ofSite(),
};
