/** Every offline command needs a label and a page for retrying it. Otherwise the user's input is lost when the command is rejected. */
import { describe, expect, test } from 'vitest'
import { operations } from '#contract'
import zh from '../../../shared/i18n/zh/mobile.json'
import type { PendingCommand } from '../../../shared/offline/syncProtocol.ts'
import { features } from '../../features.ts'
import { canQueueOnMobile, hasUserInput, getCommandPage } from './kinds.ts'
import { extractUserText } from './extractUserText.ts'

/** Console operations, which do not use the outbox. */
const consoleOperations = ['floating.putRegistration', 'floating.takeStep']
const offlineOperationIds = operations
  .filter(({ id, offline }) => offline === true && canQueueOnMobile({ id }) && !consoleOperations.includes(id))
  .map(({ id }) => id)

const createCommand = (operation: string, body: object = { procedure: ':code' }): PendingCommand => ({
  id: '',
  operation,
  params: {
    organisationId: 'o',
    gatheringId: 'g',
    caseId: ':caseId',
    sessionId: ':sessionId',
    packId: ':packId',
    classId: ':classId',
    replyId: ':replyId',
  },
  body,
  postId: null,
  seq: 1,
  deviceAt: '2026-12-20T11:30:00Z',
  offsetMs: null,
})

describe('a rejected offline command', () => {
  test.each(offlineOperationIds)('%s has a label and links to an existing page', (kind) => {
    expect(zh.sync.act).toHaveProperty(kind.split('.')[1] ?? '')
    const [page = ''] = getCommandPage(createCommand(kind))
      .replace('/o/g', '/:organisationId/:gatheringId')
      .replace(/\/o$/, '/:organisationId')
      .split('?')
    const paths = features.flatMap(({ pages }) => pages.map(({ path }) => path.replace(/\?$/, '')))
    const isPage = paths.some((path) => (path.endsWith('/*') ? page.startsWith(path.slice(0, -2)) : path === page))
    expect(isPage, page).toBe(true)
  })

  test("restores the user's input if its operation has text fields", () => {
    const withTextFields = operations.filter(
      ({ id, body }) => offlineOperationIds.includes(id) && /"(text|note|minutes|title|brought)"/.test(JSON.stringify(getFieldNames(body))),
    )
    expect(withTextFields.length).toBeGreaterThan(5)
    expect(withTextFields.map(({ id }) => id).filter((id) => !hasUserInput(createCommand(id)))).toEqual([])
  })

  test('links to the create form for a new plan and to the edit form for an existing one', () => {
    expect(getCommandPage(createCommand('meetings.putGathering'))).toBe('/meetings/plan?again=g')
    expect(getCommandPage(createCommand('meetings.putGathering', { version: 3 }))).toBe('/meetings/o/g/edit')
  })

  test('shows only the text that the user typed', () => {
    const agenda = [{ id: '01990000-0000-7000-8000-000000000001', title: '修水渠', note: '' }]
    expect(extractUserText({ agenda, mode: 'ONSITE', outOn: '2026-12-20', at: '2026-12-20T11:30:00Z', minutes: '先修上段' })).toEqual([
      '修水渠',
      '先修上段',
    ])
  })
})

/** Returns the field names of a body schema. */
const getFieldNames = (body: unknown): string[] => Object.keys((body as { shape?: object } | undefined)?.shape ?? {})
