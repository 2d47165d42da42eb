/**
 * Optimistic updates for all record types except gatherings (see predict.ts). Each update names the cached request that it changes, so
 * pages show a command's effect before the server receives it. To support a new record type, add one entry here.
 */
import { getMyCase, listMyCases, moveMyCase, onItsWay, openMyCase } from '#contract/core/cases'
import { getProcedure } from '#contract/core/procedures'
import type { BodyIn, ReturnsOf } from '#contract/operation'
import { getPersonAnswers } from '#procedures'
import { dayOf } from '../dates.ts'
import type { PendingCommand } from './syncProtocol.ts'

export interface OptimisticUpdate {
  /** The read operation whose cached response changes. */
  operation: string
  params: Record<string, string>
  /** @param known the previous response, or undefined if none is cached */
  to: (known: unknown) => unknown
}

/** Reads another cached response. */
type ReadCache = (operation: string, params: Record<string, string>) => unknown

type Case = ReturnsOf<typeof getMyCase>
type Row = ReturnsOf<typeof listMyCases>['items'][number]

/** Builds a placeholder for a case that has not reached the server yet. */
function buildPendingCase(command: PendingCommand, readCache: ReadCache): Case {
  const { procedure, version, answers } = command.body as BodyIn<typeof openMyCase>
  const guide = readCache(getProcedure.id, { code: procedure }) as ReturnsOf<typeof getProcedure> | undefined
  const on = dayOf(new Date(command.deviceAt))
  const words = guide?.words ?? onItsWay.opening
  return {
    id: command.params['caseId'] ?? '',
    county: '',
    number: '',
    procedure,
    version,
    words,
    state: '',
    stateWords: onItsWay.state,
    end: null,
    openedOn: on,
    office: '',
    organisationId: null,
    waitsFor: [],
    agreed: false,
    clocks: [],
    personal: 'kept',
    alike: [],
    entries: [
      { id: command.id, step: 'open', words: onItsWay.opening, by: onItsWay.you, on, answers, form: guide?.opens ?? null, paper: null },
    ],
    steps: [],
  }
}

const toListRow = ({ id, county, number, procedure, words, state, stateWords, openedOn, entries }: Case): Row => {
  const [[, { name }] = ['', { name: '' }]] = getPersonAnswers(entries[0]?.answers ?? {})
  return {
    id,
    county,
    number,
    procedure,
    words,
    name,
    state,
    stateWords,
    openedOn,
    entries: entries.length,
    due: null,
    agreed: false,
    late: false,
    steps: [],
    bulk: null,
    said: {},
  }
}

const updatesByOperation: Readonly<Record<string, (command: PendingCommand, readCache: ReadCache) => OptimisticUpdate[]>> = {
  [openMyCase.id]: (command, readCache): OptimisticUpdate[] => {
    const pendingCase = buildPendingCase(command, readCache)
    return [
      { operation: getMyCase.id, params: { caseId: pendingCase.id }, to: (known) => known ?? pendingCase },
      {
        operation: listMyCases.id,
        params: {},
        to(known) {
          const { items } = (known ?? { items: [] }) as { items: Row[] }
          return { items: [toListRow(pendingCase), ...items.filter(({ id }) => id !== pendingCase.id)] }
        },
      },
    ]
  },
  // Only the server knows the next state, so offer no steps until it responds.
  [moveMyCase.id]: ({ params }) => [
    {
      operation: getMyCase.id,
      params: { caseId: params['caseId'] ?? '' },
      to: (known) => (known === undefined ? undefined : { ...(known as Case), stateWords: onItsWay.state, waitsFor: [], steps: [] }),
    },
  ],
}

export const optimisticUpdatesFor = (command: PendingCommand, readCache: ReadCache): OptimisticUpdate[] =>
  updatesByOperation[command.operation]?.(command, readCache) ?? []
