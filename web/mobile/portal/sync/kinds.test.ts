/** Every offline command needs a label and a page for retrying it. Otherwise the user's input is lost when the command is rejected. */
import { describe, expect, test } from 'vitest'
import { operations } from '#contract'
import zh from '../../../shared/i18n/zh/mobile.json'
import type { Waiting } from '../../../shared/offline/exchange.ts'
import { features } from '../../features.ts'
import { covers, holdsWords, pageOf } from './kinds.ts'
import { wordsIn } from './wordsIn.ts'

/** Console operations, which do not use the outbox. */
const atADesk = ['floating.putRegistration', 'floating.takeStep']
const kinds = operations.filter(({ id, offline }) => offline === true && covers({ id }) && !atADesk.includes(id)).map(({ id }) => id)

const act = (operation: string, body: object = { procedure: ':code' }): Waiting => ({
  id: '',
  operation,
  params: { organisationId: 'o', gatheringId: 'g', caseId: ':caseId', sessionId: ':sessionId' },
  body,
  postId: null,
  seq: 1,
  deviceAt: '2026-12-20T11:30:00Z',
  offsetMs: null,
})

describe('a rejected offline command', () => {
  test.each(kinds)('%s has a label and links to an existing page', (kind) => {
    expect(zh.sync.act).toHaveProperty(kind.split('.')[1] ?? '')
    const [page = ''] = pageOf(act(kind)).replace('/o/g', '/:organisationId/:gatheringId').split('?')
    const paths = features.flatMap(({ pages }) => pages.map(({ path }) => path.replace(/\?$/, '')))
    const isPage = paths.some((path) => (path.endsWith('/*') ? page.startsWith(path.slice(0, -2)) : path === page))
    expect(isPage, page).toBe(true)
  })

  test("restores the user's input if its operation has text fields", () => {
    const takesWords = operations.filter(
      ({ id, body }) => kinds.includes(id) && /"(text|note|minutes|title|brought)"/.test(JSON.stringify(shapeOf(body))),
    )
    expect(takesWords.length).toBeGreaterThan(5)
    expect(takesWords.map(({ id }) => id).filter((id) => !holdsWords(act(id)))).toEqual([])
  })

  test('links to the create form for a new plan and to the edit form for an existing one', () => {
    expect(pageOf(act('meetings.putGathering'))).toBe('/meetings/plan?again=g')
    expect(pageOf(act('meetings.putGathering', { version: 3 }))).toBe('/meetings/o/g/edit')
  })

  test('shows only the text that the user typed', () => {
    const agenda = [{ id: '01990000-0000-7000-8000-000000000001', title: '修水渠', note: '' }]
    expect(wordsIn({ agenda, mode: 'ONSITE', outOn: '2026-12-20', at: '2026-12-20T11:30:00Z', minutes: '先修上段' })).toEqual([
      '修水渠',
      '先修上段',
    ])
  })
})

/** Returns the field names of a body schema. */
const shapeOf = (body: unknown): string[] => Object.keys((body as { shape?: object } | undefined)?.shape ?? {})
