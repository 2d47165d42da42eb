/** The form for planning a gathering, shared by the phone app and the console. */
import { useState } from 'react'
import { gatheringModes, getGathering, kindsHeldAt, listLeaders, putGathering, segmentKinds } from '#contract/party-life/meetings'
import { listChildOrganisations } from '#contract/directory/organisations'
import { call, type Input, type Problem } from '../../client.ts'
import { dayOf, endAt, momentAt, timeOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import type { Gathering } from './gathering.ts'
import { useT } from '../../i18n.ts'
import { lecturerOn, useLecturer } from './lecturer.ts'
import { type Answers, among, type Questions, rowsIn } from '../../questions.ts'
import { useOperation } from '../../query.ts'

export type Kind = (typeof segmentKinds)[number]

export interface Planned extends Pick<Gathering, 'id' | 'segments' | 'mode' | 'place' | 'agenda' | 'guests'> {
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
}

const usual = { mode: 'ONSITE' as const, place: '', plannedStart: momentAt('2000-01-01', '19:30') }

export const segmentsOf = (kinds: readonly Kind[]) =>
  segmentKinds.filter((kind) => kinds.includes(kind)).map((kind) => ({ id: newId(), kind }))

/**
 * Returns the initial values of a new plan.
 * @param like the gathering to copy the time, place and mode from
 */
export function newPlan(day: string, kinds: readonly Kind[], like: Pick<Gathering, 'mode' | 'place' | 'plannedStart'> = usual): Planned {
  const { mode, place, plannedStart } = like
  const nobody = { groupId: '', hostId: '', hostName: '', agenda: [], guests: [] }
  return { id: newId(), title: null, segments: segmentsOf(kinds), mode, place, day, from: timeOf(plannedStart), until: '', ...nobody }
}

type OnRecord = Pick<
  Gathering,
  'id' | 'title' | 'segments' | 'groupId' | 'mode' | 'place' | 'plannedStart' | 'plannedEnd' | 'hostId' | 'agenda' | 'guests'
> & { hostName?: string }

/** Converts a saved or submitted plan into form values. */
export function planOf({ id, title, segments, groupId, mode, place, plannedStart, plannedEnd, ...rest }: OnRecord): Planned {
  const { hostId, hostName = '', agenda, guests } = rest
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
  }
}

/**
 * Builds the request body, dropping agenda items without a title.
 * @param title used if the user entered none
 */
function bodyOf(plan: Planned, title: string): Input<typeof putGathering>['body'] {
  const { segments, mode, place, day, from, until, groupId, hostId, agenda, guests } = plan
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
  }
}

/**
 * Adds segments and agenda items to an existing plan without changing its other content.
 * @throws Problem
 */
export async function addToPlan(
  params: { organisationId: string; gatheringId: string },
  segments: Planned['segments'],
  agenda: Planned['agenda'],
): Promise<Gathering> {
  const before = await call(getGathering, { params })
  const more = {
    segments: segments.filter(({ kind }) => !before.segments.some((each) => each.kind === kind)),
    agenda: agenda.filter(({ id }) => !before.agenda.some((each) => each.id === id)),
  }
  const plan = { ...planOf(before), segments: [...before.segments, ...more.segments], agenda: [...before.agenda, ...more.agenda] }
  return call(putGathering, { params, body: { ...bodyOf(plan, ''), version: before.version } })
}

interface Planner {
  organisationId: string
  /** True for a committee above branches, which invites its own members and has no groups. */
  aboveBranches: boolean
  /** True if a party group plans for itself. It has no subgroups. */
  isGroup?: boolean
}

export type Planning = ReturnType<typeof usePlanning>

/** Returns the plan form's state, its questions, and the kinds of gathering that this organisation may hold. */
export function usePlanning({ organisationId, aboveBranches, isGroup = false }: Planner, draft: Answers<Planned>, problem: Problem | null) {
  const t = useT()
  const withLecturer = useLecturer()
  const kinds = draft.value.segments.map(({ kind }) => kind)
  const isOfGroup = kinds.includes('GROUP_MEETING')
  const below = useOperation(listChildOrganisations, { params: { organisationId }, query: {} }, { enabled: !aboveBranches && !isGroup })
    .data?.items
  const groups = below?.filter(({ kind }) => kind === 'GROUP') ?? []
  const hasNone = below !== undefined && groups.length === 0
  const [only] = groups.length === 1 ? groups : []
  const plan = {
    ...draft.value,
    title: draft.value.title ?? titleOf(kinds, draft.value.day, t),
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
      draft.change({ segments: segmentsOf(chosen).map((made) => plan.segments.find(({ kind }) => kind === made.kind) ?? made) }),
    agenda: rowsIn(plan.agenda, (agenda) => draft.change({ agenda })),
    body: () => bodyOf(plan, titleOf(kinds, plan.day, t)),
    wrong: (name: string) => problem?.of(`body.${name}`),
    asks: {
      title: { type: 'text', label: t('shared.plan.name'), longest: 120, wide: true },
      day: { type: 'day', label: t('shared.plan.day'), needed: true, sentAs: 'plannedStart' },
      from: { type: 'time', label: t('shared.plan.from'), short: true },
      until: { type: 'time', label: t('shared.plan.until'), short: true, sentAs: 'plannedEnd' },
      mode: { type: 'one of', label: t('shared.plan.mode'), options: gatheringModes, spread: true },
      place: { type: 'text', label: t('shared.plan.place'), longest: 120 },
      groupId: isOfGroup &&
        groups.length > 0 && {
          type: 'one of',
          label: t('shared.plan.group'),
          none: t('shared.record.choose'),
          ...among(groups.map(({ id, name }) => [id, name])),
        },
      lecturer: kinds.includes('PARTY_LECTURE') && {
        type: 'text',
        label: t('shared.lecturer'),
        longest: 60,
        also: (name) => ({ agenda: withLecturer(plan.agenda, name ?? '') }),
      },
    } satisfies Questions<Planned>,
  }
}

/**
 * Generates a title such as 12月主题党日 + 支部党员大会.
 * @param day may be incomplete input
 */
function titleOf(kinds: readonly Kind[], day: string, t: ReturnType<typeof useT>): string {
  if (kinds.length === 0 || day === '') return ''
  const names = segmentKinds.filter((kind) => kinds.includes(kind)).map((kind) => t(segmentKinds.words[kind]))
  const month = t(`shared.period.m${day.slice(5, 7) as '01'}`)
  return t('shared.plan.suggestedTitle', { month, names: names.join(' + ') })
}

/** Manages the guest list: leaders of superior organisations who attend as ordinary members, and observers. */
export function useGuests(organisationId: string, guests: Planned['guests'], onGuests: (guests: Planned['guests']) => void) {
  const t = useT()
  const [observer, setObserver] = useState('')
  const { add, remove } = rowsIn(guests, onGuests)
  const leaders = useOperation(listLeaders, { params: { organisationId } }).data?.items ?? []
  const free = leaders.filter(({ memberId }) => !guests.some((guest) => guest.memberId === memberId))
  return {
    remove,
    value: { leader: '', observer },
    change: ({ leader, observer: typed }: { leader?: string; observer?: string }) => {
      if (typed !== undefined) setObserver(typed)
      const chosen = free.find(({ memberId }) => memberId === leader)
      if (chosen) add({ id: newId(), memberId: chosen.memberId, name: chosen.name, capacity: 'LEADER' })
    },
    asks: {
      leader: free.length > 0 && {
        type: 'one of',
        label: t('shared.guests.leader'),
        hint: t('shared.guests.leaderHint'),
        none: t('shared.guests.choose'),
        ...among(free.map(({ memberId, name, organisationName }) => [memberId, `${name}（${organisationName}）`])),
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
