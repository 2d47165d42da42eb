/** Applies the declared references when a member leaves a branch: by death, removal, resignation, suspension, transfer, merger or split. */
import { selectDepartures } from '#modules/directory/organisations'
import { applyDepartures, type Projection } from '#platform'

export const departuresProjection: Projection = {
  name: 'members.followDepartures',
  formerNames: ['cases.followMembers', ...['assessments', 'floating', 'meetings', 'reviews'].map((module) => `${module}.followDepartures`)],
  listens: ['members.member.changed', 'members.member.transferred', 'members.member.removed'],
  // The rules lock rows that requests write.
  batchSize: 500,
  apply: (ctx, events) => applyDepartures(ctx, { subjectIds: events.map(({ subjectId }) => subjectId), rows: selectDepartures(events) }),
  // Nothing to reset: departures are read from the current affiliations.
  async reset() {},
}
