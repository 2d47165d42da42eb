/**
 * Local store for reports: drafts, queued submissions and the tokens of sent reports. It works without an account, so it is separate from
 * the account's outbox. Items get their IDs on creation, which makes retries idempotent.
 */
import type { DBSchema, IDBPDatabase } from 'idb'
import { useSyncExternalStore } from 'react'
import { searchAreas } from '#contract/directory/areas'
import { takeStep } from '#contract/core/cases'
import type { getReport } from '#contract/public-services/dispatch'
import { putFile } from '#contract/portal/files'
import type { ReturnsOf } from '#contract/operation'
import { putReport, putReportFile } from '#contract/public-services/reports'
import type { Spot } from '#procedures'
import type { LocalizedText } from '#rules'
import { call, Problem } from '../../../shared/client.ts'
import { findRegion } from '../../../shared/installation.ts'
import { loadLocal, saveLocal, accountListeners } from '../../../shared/device.ts'
import { translate } from '../../../shared/i18n.ts'
import { requestPersistentStorage } from '../../../shared/offline/persistence.ts'
import { sync } from '../../../shared/offline/syncLoop.ts'
import { type StoredBlob, toFile, toBytes } from '../../../shared/storedBlob.ts'
import type { SelectedArea } from '../../party-life/floating/AreaSearch.tsx'
import { openIndexedDb } from '../../../shared/openIndexedDb.ts'

export interface ReportMedia<Content = Blob> {
  id: string
  blob: Content
  /** The location from the photo's metadata, if any. */
  spot?: Spot | undefined
}

interface StoredItemBase {
  id: string
  /** The account that was signed in at creation, if any. The item is hidden from other users. Never sent to the server. */
  owner: string | null
  at: string
  /** True if queued for sending; false while it is being edited. */
  waits: boolean
  /** The error message, if it was rejected. */
  refused?: string | undefined
}

export interface ReportDraft<Content = Blob> extends StoredItemBase {
  kind: 'draft'
  secret: string
  photos: ReportMedia<Content>[]
  voice?: ReportMedia<Content> | undefined
  what: string
  category?: string | undefined
  /** The user's choices. Null means that the user cleared the suggestion. */
  place?: SelectedArea | null | undefined
  spot?: Spot | null | undefined
  /** The area search text, kept so that the search can run once the device is online. */
  sought?: string | undefined
  address: string
  signed: 'anonymous' | 'pseudonym' | 'name'
  name: string
  phone: string
  helped: boolean
}

export const workSteps = ['fix', 'tell', 'postpone', 'notOurs', 'doubt'] as const

/** A field worker's update to a report. Its ID is the case ID. */
export interface WorkUpdate<Content = Blob> extends StoredItemBase {
  kind: 'fix'
  entryId: string
  step: (typeof workSteps)[number]
  /** `to` is the responsible unit for `notOurs`. `until` is the new date for `postpone`. */
  to: string
  until: string
  postId: string
  organisationId: string
  seen: number
  note: string
  photos: ReportMedia<Content>[]
}

export interface StoredReportToken extends StoredItemBase {
  kind: 'token'
  secret: string
  category: string
  /** The number of timeline entries that the user has read. */
  read: number
  caseId?: string
  /** A replacement secret that the server has not confirmed yet. */
  next?: string | undefined
  ended?: boolean
  /** The last known status (`stands`), and whether the report waits for the user (`yours`). */
  stands?: LocalizedText
  yours?: boolean
  helped?: boolean
}

/** A cached report that is assigned to the user's unit, with its files. */
export interface CachedReport<Content = File> extends StoredItemBase {
  kind: 'job'
  report: ReturnsOf<typeof getReport>
  files: Record<string, Content>
}

type StoredItem = ReportDraft | WorkUpdate | StoredReportToken | CachedReport
type ItemWith<Content> = ReportDraft<Content> | WorkUpdate<Content> | StoredReportToken | CachedReport<Content>

/** Converts each photo and recording of an item, between Blobs in memory and bytes in the database. */
async function convertFiles<From, To>(item: ItemWith<From>, convert: (file: From) => To | Promise<To>): Promise<ItemWith<To>> {
  if (item.kind === 'token') return item
  if (item.kind === 'job') {
    const files: Record<string, To> = {}
    for (const [fileId, file] of Object.entries(item.files)) files[fileId] = await convert(file)
    return { ...item, files }
  }
  const convertMedia = async (media: ReportMedia<From>): Promise<ReportMedia<To>> => ({ ...media, blob: await convert(media.blob) })
  const photos = await Promise.all(item.photos.map(convertMedia))
  return item.kind === 'fix' ? { ...item, photos } : { ...item, photos, voice: item.voice && (await convertMedia(item.voice)) }
}

export const newStoredItem = (id: string): StoredItemBase => ({
  id,
  owner: loadLocal('account'),
  at: new Date().toISOString(),
  waits: false,
})
const isVisibleToUser = ({ owner }: StoredItemBase) => owner === null || owner === loadLocal('account')

export { newIdWithoutTime } from '../../../shared/anonymousId.ts'
export const newSecret = (): string => Array.from(crypto.getRandomValues(new Uint8Array(26)), (byte) => (byte % 32).toString(32)).join('')

export const createReportToken = (id: string, secret: string, category = ''): StoredReportToken => ({
  ...newStoredItem(id),
  kind: 'token',
  secret,
  category,
  read: 1,
})

interface Schema extends DBSchema {
  thing: { key: string; value: ItemWith<StoredBlob> }
}

let databaseQueue: Promise<unknown> = Promise.resolve()

/** Runs database operations in sequence. Each opens its own connection, because phones close idle ones when memory is low. */
function withDatabase(work: (database: IDBPDatabase<Schema>) => Promise<unknown>): Promise<unknown> {
  databaseQueue = databaseQueue
    .then(async () => {
      const database = await openIndexedDb<Schema>('yigongli.reports', 1, {
        upgrade: (db) => void db.createObjectStore('thing', { keyPath: 'id' }),
      })
      return work(database).finally(() => database.close())
    })
    .catch(() => setState({ fleeting: true, things: state.things ?? [] }))
  return databaseQueue
}

/** `fleeting` is true if storage is unavailable, so items are lost when the page closes. `uploadingId` names a file under way. */
let state: { things: readonly StoredItem[] | undefined; fleeting: boolean; uploadingId?: string | undefined } = {
  things: undefined,
  fleeting: false,
}
const listeners = new Set<() => void>()

function setState(change: Partial<typeof state>): void {
  state = { ...state, ...change }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the items that the current user may see. `things` is undefined until they have loaded. */
export function useReportStore(): typeof state {
  const current = useSyncExternalStore(subscribe, () => state)
  return { ...current, things: current.things?.filter(isVisibleToUser) }
}

const replace = (id: string, replacement?: StoredItem) =>
  setState({ things: [...(state.things ?? []).filter((item) => item.id !== id), ...(replacement ? [replacement] : [])] })

/** The last version of each item that was given to `write`. */
const newest = new Map<string, StoredItem | undefined>()

/** Saves or deletes an item. If another tab has already sent the draft, its token is neither overwritten nor deleted. */
function write(id: string, replacement?: StoredItem): Promise<unknown> {
  const { kind } = replacement ?? state.things?.find((item) => item.id === id) ?? {}
  replace(id, replacement)
  newest.set(id, replacement)
  return withDatabase(async (database) => {
    // Each keystroke saves a draft with its photos, so a slow phone skips the versions that are outdated.
    if (replacement !== undefined && kind !== 'token' && newest.get(id) !== replacement) return
    const next = replacement && (await convertFiles<Blob, StoredBlob>(replacement, toBytes))
    const stored = await database.get('thing', id)
    if (stored?.kind === 'token' && kind !== 'token') return replace(id, stored)
    await (next === undefined ? database.delete('thing', id) : database.put('thing', next))
  })
}

export async function saveReportItem(item: StoredItem): Promise<void> {
  saveLocal('reports', 'yes')
  await write(item.id, item)
  if (!item.waits) return
  void requestPersistentStorage()
  void sendAll()
}

export const deleteReportItem = (id: string): Promise<unknown> => write(id)

const uploadedFileIds = new Set<string>()

/**
 * Calls `send`, and uploads files only if the server reports them missing. A retry after a lost response therefore uploads nothing.
 * @throws Problem
 */
export async function sendWithFiles(shots: readonly ReportMedia[], send: (fileIds: string[]) => Promise<unknown>): Promise<void> {
  const fileIds = shots.map(({ id }) => id)
  try {
    await send(fileIds)
  } catch (error) {
    if ((error as Problem).code !== 'FILE_MISSING') throw error
    for (const { id, blob } of shots.filter((shot) => !uploadedFileIds.has(shot.id))) {
      setState({ uploadingId: id })
      await call(putReportFile, { params: { fileId: id }, body: blob }).finally(() => setState({ uploadingId: undefined }))
      uploadedFileIds.add(id)
    }
    for (const id of fileIds) uploadedFileIds.delete(id)
    await send(fileIds)
  }
}

export const reporterOf = ({ signed, name, phone }: ReportDraft) => ({ name: signed === 'name' ? name : '', phone })

/** Returns the area if exactly one matches. With several matches, the user must choose. */
async function findPlace(q = ''): Promise<Pick<SelectedArea, 'code'> | undefined> {
  if (q.trim() === '') return undefined
  const { items } = await call(searchAreas, { query: { q: q.trim(), within: findRegion()?.served?.code, limit: 2 } })
  return items.length === 1 ? items[0] : undefined
}

async function sendDraft(draft: ReportDraft): Promise<void> {
  const { id, secret, photos, voice, what, category, spot, address, signed, name, helped } = draft
  const place = draft.place ?? (await findPlace(draft.sought))
  const body = {
    secret,
    what,
    category,
    areaCode: place?.code,
    spot: spot ?? undefined,
    address,
    called: signed === 'pseudonym' ? name : '',
    reporter: reporterOf(draft),
    helped,
  }
  await sendWithFiles(voice === undefined ? photos : [...photos, voice], (fileIds) =>
    call(putReport, { params: { tokenId: id }, body: { ...body, fileIds } }),
  )
  await saveReportItem({ ...createReportToken(id, secret, category), owner: draft.owner, helped })
}

/** By case ID, the number of entries that a report had before the last update that this page sent. */
const entriesBeforeUpdate = new Map<string, number>()

/** Returns whether the server has accepted an update that this copy of the report does not show yet. */
export const lacksSentUpdate = ({ id, entries }: { id: string; entries: number }): boolean => entries <= (entriesBeforeUpdate.get(id) ?? -1)

async function sendWorkUpdate({
  id,
  entryId,
  owner,
  postId,
  organisationId,
  seen,
  step,
  note,
  photos,
  to,
  until,
}: WorkUpdate): Promise<void> {
  if (owner !== loadLocal('account')) return
  const after = []
  for (const { id: fileId, blob } of step === 'fix' ? photos : []) {
    const { name, mediaType } = await call(putFile, { params: { fileId }, query: { name: translate('reports.side.after') }, body: blob })
    after.push({ fileId, name, mediaType })
  }
  const more = { fix: { after }, tell: {}, postpone: { until }, notOurs: { to }, doubt: {} }
  await call(
    takeStep,
    { params: { organisationId, caseId: id, entryId }, body: { step, answers: { note, ...more[step] }, seen } },
    undefined,
    { post: postId },
  )
  entriesBeforeUpdate.set(id, seen)
  await deleteReportItem(id)
  void sync()
}

const isPermanentError = ({ status, code }: Problem) =>
  status >= 400 && status < 500 && ![401, 408, 429].includes(status) && !['OFFLINE', 'QUOTA_FULL', 'FILE_MISSING'].includes(code)

const inFlightIds = new Set<string>()

/** Sends all queued items. A rejected item becomes a draft with the error and does not block the others. Temporary failures are retried. */
async function sendAll(): Promise<void> {
  for (const { id } of state.things ?? []) {
    const item = state.things?.find((each) => each.id === id)
    if (item?.waits !== true || item.kind === 'token' || item.kind === 'job' || inFlightIds.has(id)) continue
    inFlightIds.add(id)
    try {
      await (item.kind === 'draft' ? sendDraft(item) : sendWorkUpdate(item))
    } catch (error) {
      if (error instanceof Problem && isPermanentError(error))
        await saveReportItem({ ...item, waits: false, refused: error.fields[0]?.message ?? error.message })
    }
    inFlightIds.delete(id)
  }
}

void withDatabase(async (database) => {
  const things = await Promise.all((await database.getAll('thing')).map((item) => convertFiles(item, toFile)))
  setState({ things })
  // Delete an office's cached reports once the user has signed out.
  for (const item of things) if (item.kind === 'job' && !isVisibleToUser(item)) void deleteReportItem(item.id)
}).then(sendAll)
accountListeners.add(() => setState({}))
window.addEventListener('online', () => void sendAll())
setInterval(() => void sendAll(), 20_000)

export { loadLastArea, saveLastArea } from './lastArea.ts'
