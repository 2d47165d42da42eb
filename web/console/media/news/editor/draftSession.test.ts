import { expect, test } from 'vitest'
import { textToDocument } from '#contract/media/document'
import { Problem } from '../../../../shared/client.ts'
import { type Backup, type Content, DraftSession, type DraftTransport, type SavedDraft } from './draftSession.ts'

/** A server with one draft, and a computer's backup of it. */
function createWorld() {
  const content = { title: '', document: textToDocument(''), coverFileId: null } as Content
  const world = {
    draft: { version: 1, status: 'DRAFT', content } as SavedDraft,
    network: 'up' as 'up' | 'down' | 'losesResponses',
    uploads: [] as string[],
    backup: undefined as Backup | undefined,
    open: (): DraftSession => new DraftSession(transport, world.draft, world.backup),
  }
  const request = async <T>(work: () => T): Promise<T> => {
    const result = world.network === 'down' ? undefined : work()
    if (world.network !== 'up') throw new Problem('OFFLINE', 0, '')
    return result as T
  }
  const transport: DraftTransport = {
    get: () => request(() => world.draft),
    put: (version, next) =>
      request(() => {
        if (version !== world.draft.version) throw new Problem('STALE_VERSION', 409, '')
        return (world.draft = { ...world.draft, version: version + 1, content: next })
      }),
    upload: ({ id }) => request(() => world.uploads.push(id)),
    backUp: (backup) => void (world.backup = backup ?? undefined),
  }
  return world
}

test('an unchanged draft is not saved, because saving makes the user an author who cannot review it', async () => {
  const world = createWorld()
  const session = world.open()
  session.change({ title: '' })
  expect(await session.save()).toBe(true)
  expect(world.draft.version).toBe(1)
})

test('changes and files from a tab that was closed offline are saved by the next tab', async () => {
  const world = createWorld()
  const session = world.open()
  world.network = 'down'
  for (const id of ['cover', 'removed']) session.addFile({ id, name: id, blob: new Blob() })
  session.change({ title: '甲', coverFileId: 'cover' })
  expect(await session.save()).toBe(false)
  world.network = 'up'
  expect(await world.open().save()).toBe(true)
  expect(world).toMatchObject({ draft: { content: { title: '甲' } }, uploads: ['cover'], backup: undefined })
})

test.each(['乙', ''])('a save whose response was lost is no conflict, and the later title "%s" is saved', async (title) => {
  const world = createWorld()
  const session = world.open()
  world.network = 'losesResponses'
  session.change({ title: '甲' })
  await session.save()
  world.network = 'up'
  session.change({ title })
  expect(await session.save()).toBe(true)
  expect(world.draft.content.title).toBe(title)
})

test.each([
  ['mine', '我的'],
  ['theirs', '同事的'],
] as const)("a colleague's save stops the autosave until the user keeps %s", async (keep, title) => {
  const world = createWorld()
  const [session, colleague] = [world.open(), world.open()]
  colleague.change({ title: '同事的' })
  await colleague.save()
  session.change({ title: '我的' })
  expect(await session.save()).toBe(false)
  expect(world).toMatchObject({ draft: { content: { title: '同事的' } }, backup: { content: { title: '我的' } } })
  session.resolveConflict(keep)
  expect(await session.save()).toBe(true)
  expect([world.draft.content.title, session.snapshot.content.title]).toEqual([title, title])
})
