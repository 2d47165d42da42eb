/** The form for planning a gathering, shared by the phone app and the console. */
import { useState } from 'react'
import {
  gatheringModes,
  getGathering,
  kindsHeldAt,
  listLeaders,
  putGathering,
  segmentKinds,
  segmentName,
} from '#contract/party-life/meetings'
import { listChildOrganisations } from '#contract/directory/organisations'
import { annualKinds, formatLectureItem, hasAnnualKind, yearOfWork, yearsOfWork } from '#rules'
import { call, type Input, type Problem } from '../../client.ts'
import { dayOf, endAt, momentAt, timeOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import type { Gathering } from './gathering.ts'
import { translate, useT } from '../../i18n.ts'
import { lecturerOn, useLecturer } from './lecturer.ts'
import { type FormState, optionsFrom, type Questions, createRowEditor } from '../../questions.ts'
import { useOperation } from '../../query.ts'
import { useProposedYear } from './useProposedYear.ts'
import './sharedTranslations.ts'

export type Kind = (typeof segmentKinds)[number]

export interface PlanValues extends Pick<Gathering, 'id' | 'segments' | 'mode' | 'place' | 'agenda' | 'guests'> {
  /** Null means that the title is generated from the kinds, until the user types one. */
  title: string | null
  day: string
  from: string
  /** Empty if there is no planned end. */
  until: string
  groupId: string
  hostId: string
  hostName: string
  /** Stored as an agenda item. */
  lecturer?: string
  /** The year that an annual meeting is for. Absent until the user chooses one or the plan is saved. */
  forYear?: string | undefined
}

export const segmentsOf = (kinds: readonly Kind[]) =>
  segmentKinds.filter((kind) => kinds.includes(kind)).map((kind) => ({ id: newId(), kind }))

/** Returns the initial values of a new plan. */
export function newPlan(day: string, kinds: readonly Kind[]): PlanValues {
  const emptyFields = { groupId: '', hostId: '', hostName: '', agenda: [], guests: [] }
  return { id: newId(), title: null, segments: segmentsOf(kinds), mode: 'ONSITE', place: '', day, from: '19:30', until: '', ...emptyFields }
}

/** Fills in the `title`, `from`, `until` and `lecturer` that a link suggests, for example to watch a broadcast together. */
export function withSuggestions(plan: PlanValues, search: URLSearchParams): PlanValues {
  const time = (name: string) => /^([01]\d|2[0-3]):[0-5]\d$/.exec(search.get(name) ?? '')?.[0]
  const lecturer = search.get('lecturer')
  const item = lecturer === null ? search.get('item') : translate(formatLectureItem(lecturer))
  return {
    ...plan,
    title: search.get('title'),
    from: time('from') ?? plan.from,
    until: time('until') ?? plan.until,
    agenda: item === null ? plan.agenda : [{ id: newId(), title: item, note: '' }],
  }
}

type SavedPlan = Pick<
  Gathering,
  'id' | 'title' | 'segments' | 'groupId' | 'mode' | 'place' | 'plannedStart' | 'plannedEnd' | 'hostId' | 'agenda' | 'guests' | 'forYear'
> & { hostName?: string }

/** Converts a saved or submitted plan into form values. */
export function toPlanValues({ id, title, segments, groupId, mode, place, plannedStart, plannedEnd, ...rest }: SavedPlan): PlanValues {
  const { hostId, hostName = '', agenda, guests, forYear } = rest
  const times = { day: dayOf(new Date(plannedStart)), from: timeOf(plannedStart), until: plannedEnd === null ? '' : timeOf(plannedEnd) }
  return {
    id,
    title: title || null,
    segments,
    groupId: groupId ?? '',
    mode,
    place,
    ...times,
    hostId: hostId ?? '',
    hostName,
    agenda,
    guests,
    ...(hasAnnualKind(segments) && { forYear: String(yearOfWork(times.day, forYear)) }),
  }
}

/**
 * Builds the request body, dropping agenda items without a title.
 * @param title used if the user entered none
 */
function toRequestBody(plan: PlanValues, title: string): Omit<Input<typeof putGathering>['body'], 'version'> {
  const { segments, mode, place, day, from, until, groupId, hostId, agenda, guests, forYear } = plan
  return {
    title: plan.title?.trim() || title,
    segments,
    mode,
    place,
    plannedStart: momentAt(day, from),
    plannedEnd: until === '' ? null : endAt(day, from, until),
    groupId: segments.some(({ kind }) => kind === 'GROUP_MEETING') ? groupId || null : null,
    hostId: hostId || null,
    agenda: agenda.filter((item) => item.title.trim() !== ''),
    guests,
    ...(forYear !== undefined && { forYear: Number(forYear) }),
  }
}

/**
 * Adds segments and agenda items to an existing plan without changing its other content.
 * @param forYear the year of the added annual kinds, unless the plan already has a year
 * @throws Problem
 */
export async function addToPlan(
  params: { organisationId: string; gatheringId: string },
  segments: PlanValues['segments'],
  agenda: PlanValues['agenda'],
  forYear?: number | string,
): Promise<Gathering> {
  const before = await call(getGathering, { params })
  const more = {
    segments: segments.filter(({ kind }) => !before.segments.some((each) => each.kind === kind)),
    agenda: agenda.filter(({ id }) => !before.agenda.some((each) => each.id === id)),
  }
  const saved = toPlanValues(before)
  const year = forYear !== undefined && { forYear: String(yearOfWork(saved.day, Number(forYear))) }
  const plan = { ...year, ...saved, segments: [...before.segments, ...more.segments], agenda: [...before.agenda, ...more.agenda] }
  return call(putGathering, { params, body: { ...toRequestBody(plan, ''), version: before.version } })
}

interface Planner {
  organisationId: string
  /** True for a committee above branches, which invites its own members and has no groups. */
  aboveBranches: boolean
  /** True if a party group plans for itself. It has no subgroups. */
  isGroup?: boolean
}

export type PlanFormState = ReturnType<typeof usePlanForm>

/** Returns the plan form's state, its questions, and the kinds of gathering that this organisation may hold. */
export function usePlanForm(
  { organisationId, aboveBranches, isGroup = false }: Planner,
  draft: FormState<PlanValues>,
  problem: Problem | null,
) {
  const t = useT()
  const withLecturer = useLecturer()
  const kinds = draft.value.segments.map(({ kind }) => kind)
  const isOfGroup = kinds.includes('GROUP_MEETING')
  const children = useOperation(listChildOrganisations, { params: { organisationId }, query: {} }, { enabled: !aboveBranches && !isGroup })
    .data?.items
  const groups = children?.filter(({ kind }) => kind === 'GROUP') ?? []
  const hasNone = children !== undefined && groups.length === 0
  const [only] = groups.length === 1 ? groups : []
  const proposedYear = useProposedYear(organisationId, draft.value.day, kinds, draft.value.title ?? '')
  const years = yearsOfWork(draft.value.day).map(String)
  const forYear = proposedYear === undefined ? undefined : (years.find((year) => year === draft.value.forYear) ?? String(proposedYear))
  const suggestedTitle = suggestTitle(kinds, { day: draft.value.day, forYear }, aboveBranches, t)
  const plan = {
    ...draft.value,
    forYear,
    title: draft.value.title ?? suggestedTitle,
    groupId: draft.value.groupId || (isGroup ? organisationId : (only?.id ?? '')),
    lecturer: lecturerOn(draft.value.agenda),
  }
  return {
    plan,
    kinds,
    aboveBranches,
    /** True if the branch has no groups. Group meetings are then not offered. */
    hasNone,
    offered: kindsHeldAt({ aboveBranches }).filter((kind) => kind !== 'GROUP_MEETING' || !hasNone || isOfGroup),
    /** Sets the kinds. A kind that stays selected keeps its segment ID. */
    choose: (chosen: readonly Kind[]) =>
      draft.change({ segments: segmentsOf(chosen).map((segment) => plan.segments.find(({ kind }) => kind === segment.kind) ?? segment) }),
    agenda: createRowEditor(plan.agenda, (agenda) => draft.change({ agenda })),
    body: () => toRequestBody(plan, suggestedTitle),
    error: (name: string) => problem?.of(`body.${name}`),
    fields: {
      title: { type: 'text', label: t('shared.plan.name'), longest: 120, wide: true },
      day: { type: 'day', label: t('shared.plan.day'), needed: true, sentAs: 'plannedStart' },
      forYear: forYear !== undefined && {
        type: 'one of',
        label: t('shared.plan.forYear'),
        spread: true,
        ...optionsFrom(years.map((year) => [year, t('shared.plan.year', { year })])),
      },
      from: { type: 'time', label: t('shared.plan.from'), short: true },
      until: { type: 'time', label: t('shared.plan.until'), short: true, sentAs: 'plannedEnd' },
      mode: { type: 'one of', label: t('shared.plan.mode'), options: gatheringModes, spread: true },
      place: { type: 'text', label: t('shared.plan.place'), longest: 120 },
      groupId: isOfGroup &&
        groups.length > 0 && {
          type: 'one of',
          label: t('shared.plan.group'),
          none: t('shared.record.choose'),
          ...optionsFrom(groups.map(({ id, name }) => [id, name])),
        },
      lecturer: kinds.includes('PARTY_LECTURE') && {
        type: 'text',
        label: t('shared.lecturer'),
        longest: 60,
        also: (name) => ({ agenda: withLecturer(plan.agenda, name ?? '') }),
      },
    } satisfies Questions<PlanValues>,
  }
}

/**
 * Generates a title such as 12月主题党日 + 支部党员大会, or 2026年度组织生活会 for last year's.
 * @param day may be incomplete input
 */
function suggestTitle(
  kinds: readonly Kind[],
  { day, forYear }: Pick<PlanValues, 'day' | 'forYear'>,
  aboveBranches: boolean,
  t: ReturnType<typeof useT>,
): string {
  if (kinds.length === 0 || day === '') return ''
  const names = segmentKinds.filter((kind) => kinds.includes(kind)).map((kind) => t(segmentName(kind, { aboveBranches })))
  const isForLastYear = forYear !== undefined && !day.startsWith(forYear) && kinds.every((kind) => annualKinds.includes(kind))
  const month = isForLastYear ? t('shared.plan.year', { year: forYear }) : t(`shared.period.m${day.slice(5, 7) as '01'}`)
  return t('shared.plan.suggestedTitle', { month, names: names.join(' + ') })
}

/** Manages the guest list: leaders of superior organisations who attend as ordinary members, and observers. */
export function useGuests(organisationId: string, guests: PlanValues['guests'], onGuests: (guests: PlanValues['guests']) => void) {
  const t = useT()
  const [observer, setObserver] = useState('')
  const { add, remove } = createRowEditor(guests, onGuests)
  const leaders = useOperation(listLeaders, { params: { organisationId } }).data?.items ?? []
  const uninvited = leaders.filter(({ memberId }) => !guests.some((guest) => guest.memberId === memberId))
  return {
    remove,
    value: { leader: '', observer },
    change: ({ leader, observer: typed }: { leader?: string; observer?: string }) => {
      if (typed !== undefined) setObserver(typed)
      const chosen = uninvited.find(({ memberId }) => memberId === leader)
      if (chosen) add({ id: newId(), memberId: chosen.memberId, name: chosen.name, capacity: 'LEADER' })
    },
    fields: {
      leader: uninvited.length > 0 && {
        type: 'one of',
        label: t('shared.guests.leader'),
        hint: t('shared.guests.leaderHint'),
        none: t('shared.guests.choose'),
        ...optionsFrom(uninvited.map(({ memberId, name, organisationName }) => [memberId, `${name}（${organisationName}）`])),
      },
      observer: { type: 'text', label: t('shared.guests.observer'), hint: t('shared.guests.observerHint'), longest: 60 },
    } satisfies Questions<{ leader: string; observer: string }>,
    /** Undefined while the name is empty. */
    addObserver:
      observer.trim() === ''
        ? undefined
        : () => {
            add({ id: newId(), memberId: null, name: observer.trim(), capacity: 'OBSERVER' })
            setObserver('')
          },
  }
}
