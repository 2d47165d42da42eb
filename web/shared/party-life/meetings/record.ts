/** The form for a gathering's record, shared by the phone app and the console. It is prefilled from the saved record or the plan. */
import { useState } from 'react'
import { same } from '#contract/portal/merge'
import type { putRecord } from '#contract/party-life/record'
import { recorded } from '#contract/portal/sync'
import { isLateEntry } from '#rules'
import type { Input, Problem } from '../../client.ts'
import { dayOf, endAt, momentAt, timeOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import type { Gathering } from './gathering.ts'
import { useT } from '../../i18n.ts'
import { type FormState, optionsFrom, type Questions, createRowEditor } from '../../questions.ts'
import { newVote, type Vote, voteOf } from './votes.ts'

export type Item = Gathering['agenda'][number]
export type Speech = Gathering['speeches'][number] & { key: string }

export interface RecordValues {
  day: string
  from: string
  until: string
  hostId: string
  agenda: Item[]
  votes: Vote[]
  speeches: Speech[]
  minutes: string
  files: Gathering['files']
  lateReason: string
  /** The saved record when editing began. If the server's copy now differs, another user has changed it. */
  upon: RecordSnapshot
}

type RecordSnapshot = ReturnType<typeof recorded>

/**
 * Normalises a record for comparison. Until an end time is saved, the start comes from a phone's clock and the server may correct it, so it
 * is ignored.
 */
export const normalizeSnapshot = (snapshot: RecordSnapshot): RecordSnapshot =>
  snapshot.actualEnd === null ? { ...snapshot, actualStart: null } : snapshot

/** Returns a snapshot of the saved record, for detecting concurrent changes. */
export const snapshotRecord = (gathering: Gathering): RecordSnapshot => normalizeSnapshot(recorded(gathering))

export const newItem = (): Item => ({ id: newId(), title: '', note: '' })

/**
 * Converts a gathering into form values. An unknown host or end time stays empty.
 * @param end the suggested end if none is saved, ISO 8601
 */
function toRecordValues(gathering: Gathering, end: string | null): RecordValues {
  const { agenda, resolutions, speeches, minutes, files, lateReason, hostId, actualEnd } = gathering
  const begun = gathering.actualStart ?? gathering.plannedStart
  const ended = actualEnd ?? end
  return {
    day: dayOf(new Date(begun)),
    from: timeOf(begun),
    until: ended === null ? '' : timeOf(ended),
    hostId: hostId ?? '',
    agenda: agenda.length > 0 ? agenda : [newItem()],
    votes: resolutions.map(voteOf),
    speeches: speeches.map((speech) => ({ ...speech, key: newId() })),
    minutes,
    files,
    lateReason,
    upon: snapshotRecord(gathering),
  }
}

/**
 * Returns the saved record as form values, updated when the saved record changes.
 * @param endOf suggests an end time if none is saved
 */
export function useSavedRecord(gathering: Gathering, endOf: (gathering: Gathering, now: string) => string | null): RecordValues {
  const [now] = useState(() => new Date().toISOString())
  const read = () => toRecordValues(gathering, endOf(gathering, now))
  const [saved, setSaved] = useState(read)
  if (!same(saved.upon, snapshotRecord(gathering))) setSaved(read())
  return saved
}

/** Builds the request body, signed by the sender. Empty rows are dropped. */
function toRequestBody(record: RecordValues, { version }: Gathering): Input<typeof putRecord>['body'] {
  const { day, from, until, hostId, agenda, votes, speeches, minutes, files, lateReason } = record
  return {
    actualStart: momentAt(day, from),
    actualEnd: endAt(day, from, until),
    hostId,
    agenda: agenda.filter(({ title, note }) => title.trim() !== '' || note.trim() !== ''),
    speeches: speeches.filter(({ gist }) => gist.trim() !== '').map(({ key: _key, ...speech }) => speech),
    minutes,
    resolutions: votes.map(({ key: _key, ...vote }) => vote),
    fileIds: files.map(({ fileId }) => fileId),
    lateReason,
    sign: true,
    version,
  }
}

const isLate = ({ day, lateReason }: RecordValues, { county }: Gathering) =>
  lateReason !== '' || (day !== '' && isLateEntry({ on: day, at: county }, dayOf(new Date())))

export type RecordFormState = ReturnType<typeof useRecordForm>

/**
 * Returns the record form's state and questions.
 * @param draft the user's edits on top of the values from `useSavedRecord`
 */
export function useRecordForm(gathering: Gathering, draft: FormState<RecordValues> & { changed: boolean }, problem: Problem | null) {
  const t = useT()
  const { value: record, change } = draft
  const { agenda, votes, speeches } = record
  const upon = snapshotRecord(gathering)
  const items = createRowEditor(agenda, (rows) => change({ agenda: rows }))
  const ballots = createRowEditor(votes, (rows) => change({ votes: rows }))
  return {
    gathering,
    record,
    change,
    /** True if another user changed the record during editing. The user must choose a version before saving. */
    isOvertaken: draft.changed && !same(record.upon, upon),
    /** @param now the latest gathering, if it has been refetched */
    body: (now = gathering) => toRequestBody(record, now),
    error: (name: string) => problem?.of(`body.${name}`),
    /** The questions for the date, times, host and late-entry reason. */
    fields: {
      day: { type: 'day', label: t('shared.plan.day'), needed: true, sentAs: 'actualStart' },
      from: { type: 'time', label: t('shared.record.from'), short: true },
      until: { type: 'time', label: t('shared.record.until'), short: true, sentAs: 'actualEnd' },
      hostId: {
        type: 'one of',
        label: t('shared.record.host'),
        none: t('shared.record.choose'),
        ...optionsFrom(gathering.roster.map(({ memberId, name }) => [memberId, name])),
      },
      lateReason: isLate(record, gathering) && {
        type: 'text',
        label: t('shared.record.lateReason'),
        hint: t('shared.record.lateHint'),
        longest: 200,
        lines: 2,
        wide: true,
      },
    } satisfies Questions<RecordValues>,
    items: {
      ...items,
      /** Removes an agenda item and its votes. Its speeches are kept without an item. */
      remove: ({ id }: Item) =>
        change({
          agenda: agenda.filter((item) => item.id !== id),
          votes: votes.filter(({ itemId }) => itemId !== id),
          speeches: speeches.map((speech) => (speech.itemId === id ? { ...speech, itemId: null } : speech)),
        }),
    },
    votes: { ...ballots, begin: (itemId: string, title: string) => ballots.add(newVote(gathering, itemId, title)) },
    speeches: createRowEditor(speeches, (rows) => change({ speeches: rows })),
  }
}

export const newSpeech = (itemId: string | null): Speech => ({ key: newId(), memberId: '', gist: '', itemId, proposal: false })
