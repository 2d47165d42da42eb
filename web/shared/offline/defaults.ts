/** Fills in the contract's default values on request bodies. They are repeated here because the browser bundle has no schemas. */
import type { putGathering } from '#contract/party-life/meetings'
import type { BodyIn, BodyOf } from '#contract/operation'
import type { putRecord } from '#contract/party-life/record'

type Agenda = BodyIn<typeof putGathering>['agenda']

const withAgendaDefaults = (agenda: Agenda = []) => agenda.map(({ note = '', ...item }) => ({ ...item, note }))

export const withPlanDefaults = ({ agenda, guests = [], ...plan }: BodyIn<typeof putGathering>): BodyOf<typeof putGathering> => ({
  groupId: null,
  place: '',
  plannedEnd: null,
  hostId: null,
  ...plan,
  agenda: withAgendaDefaults(agenda),
  guests: guests.map(({ memberId = null, ...guest }) => ({ ...guest, memberId })),
})

export const withRecordDefaults = ({
  agenda,
  speeches = [],
  resolutions = [],
  ...record
}: BodyIn<typeof putRecord>): BodyOf<typeof putRecord> => ({
  fileIds: [],
  lateReason: '',
  sign: false,
  ...record,
  agenda: withAgendaDefaults(agenda),
  speeches: speeches.map((speech) => ({ itemId: null, proposal: false, ...speech })),
  resolutions: resolutions.map((resolution) => ({ kind: 'ORDINARY', writtenOpinions: 0, papers: null, ...resolution })),
})
