/**
 * Checks that every column and case field that points at a member has an answer to: what happens when the member dies, is removed or
 * transfers? Columns are found by name, so call a new one `member_id` or `<role>_member_id`.
 */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { procedures } from '#procedures/definitions'
import { modules } from '../../modules.ts'

/** The projection that updates each reference. Build a new one with `createDeparturesProjection`. */
const handlers: Readonly<Record<string, string>> = {
  'admission.book.memberId': 'admission.follow',
  'admission.way.memberId': 'admission.follow',
  'assessments.secretary.memberId': 'assessments.followDepartures',
  'assessments.voter.memberId': 'assessments.followDepartures',
  'cases.concerned.memberId': 'cases.followMembers',
  'floating.pass.memberId': 'floating.followOthers',
  'floating.registration.contactId': 'floating.followDepartures',
  'floating.registration.memberId': 'floating.followOthers',
  'meetings.attendance.memberId': 'meetings.keepRosters',
  'meetings.exemption.memberId': 'meetings.followDepartures',
  'meetings.gathering.hostId': 'meetings.followDepartures',
  'reviews.person.memberId': 'reviews.followDepartures',
  'transfers.transfer.memberId': 'transfers.followOthers',
  'case admission.candidate': 'admission.follow',
  'case transfer.member': 'transfers.followOthers',
}

/** The references that need no projection, by reason. */
const exceptions: Readonly<Record<string, readonly string[]>> = {
  'written by the departure itself': ['members.affiliation.memberId', 'members.change.memberId'],
  'read together with the current roster': ['dues.assessment.memberId', 'organisations.organisation.leaderId', 'training.need.memberId'],
  'a payment under way must still be booked': ['dues.order.memberId'],
  'a cadre file does not depend on the membership': ['cadres.file.memberId', 'cadres.summary.memberId'],
  'acts through a post, which ends with the membership': ['assessments.expert.memberId'],
  'checked again on approval': ['identity.post_proposal.memberId'],
  'history: it records a past fact': [
    'dues.entry.memberId',
    'dues.letter.memberId',
    'dues.opening.memberId',
    'floating.door_check.memberId',
    'floating.participation.memberId',
    'meetings.contribution.memberId',
    'members.rest.memberId',
    'reviews.amendment.memberId',
    'reviews.talk.memberId',
    'reviews.talk.otherMemberId',
    'reviews.voter.memberId',
    'statistics.person.memberId',
    'study.completion.memberId',
    'study.imported_hours.memberId',
    'study.learned.memberId',
    'study.progress.memberId',
    'study.question.memberId',
    'training.attempt.memberId',
    'training.attendance.memberId',
    'training.respondent.memberId',
    'case volunteer-hours.member',
  ],
}

const rowTypes = readFileSync(new URL('../../rows.generated.d.ts', import.meta.url), 'utf8')
const columns = [...rowTypes.matchAll(/^ {4}'(.+)': \{$([^]+?)^ {4}\}/gm)].flatMap(([, table, body = '']) =>
  [...body.matchAll(/^ {6}(\w+):/gm)].map(([, column]) => `${table}.${column}`),
)

/** The member fields for which no step is marked `onDeparture` or `replacesMembers`. */
const caseFields = procedures.flatMap(({ code, forms, steps }) => {
  const handled = Object.values(steps).flatMap(({ onDeparture, replacesMembers, form = '' }) =>
    replacesMembers === true ? Object.keys(forms[form] ?? {}) : [onDeparture],
  )
  const fields = Object.values(forms).flatMap((form) => Object.entries(form))
  return fields.flatMap(([key, { type }]) => (type === 'member' && !handled.includes(key) ? [`case ${code}.${key}`] : []))
})

const declared = [...Object.keys(handlers), ...Object.values(exceptions).flat()]

test('every reference to a member has a handler for departures, or a reason why it needs none', () => {
  const references = [...columns.filter((column) => /memberIds?$/i.test(column)), ...caseFields]
  expect(references.filter((reference) => !declared.includes(reference))).toEqual([])
})

test('every declared reference exists', () => {
  expect(declared.filter((reference) => !columns.includes(reference) && !caseFields.includes(reference))).toEqual([])
})

test('every handler listens to both ended memberships and transfers', () => {
  const listening = modules
    .flatMap(({ projections = [] }) => projections)
    .filter(({ listens }) => listens.includes('members.member.changed') && listens.includes('members.member.transferred'))
  expect(Object.values(handlers).filter((handler) => !listening.some(({ name }) => name === handler))).toEqual([])
})
