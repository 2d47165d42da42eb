/**
 * Local store for reports: drafts, queued submissions and the tokens of sent reports. It works without an account, so it is separate from
 * the account's outbox. Items get their IDs on creation, which makes retries idempotent.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb'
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
import { saveLocal, loadLocal, newId, ofAccount } from '../../../shared/device.ts'
import { translate } from '../../../shared/i18n.ts'
import { sync } from '../../../shared/offline/offline.ts'
import type { Place } from '../../party-life/floating/AreaSearch.tsx'

export interface Shot {
  id: string
  blob: Blob
  /** The location from the photo's metadata, if any. */
  spot?: Spot | undefined
}

interface Held {
  id: string
  /** The account that was signed in at creation, if any. The item is hidden from other users. Never sent to the server. */
  owner: string | null
  at: string
  /** True if queued for sending; false while it is being edited. */
  waits: boolean
  /** The error message, if it was rejected. */
  refused?: string | undefined
}

export interface Draft extends Held {
  kind: 'draft'
  secret: string
  photos: Shot[]
  voice?: Shot | undefined
  what: string
  category?: string | undefined
  /** The user's choices. Null means that the user cleared the suggestion. */
  place?: Place | null | undefined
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
export interface Fix extends Held {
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
  photos: Shot[]
}

export interface Token extends Held {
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
export interface Job extends Held {
  kind: 'job'
  report: ReturnsOf<typeof getReport>
  files: Record<string, File>
}

type Thing = Draft | Fix | Token | Job

export const newThing = (id: string): Held => ({ id, owner: loadLocal('account'), at: new Date().toISOString(), waits: false })
const isMine = ({ owner }: Held) => owner === null || owner === loadLocal('account')

/** Generates an ID with a zero timestamp, so that it does not reveal its creation time. */
export const timelessId = (): string => `00000000-0000${newId().slice(13)}`
export const newSecret = (): string => Array.from(crypto.getRandomValues(new Uint8Array(26)), (byte) => (byte % 32).toString(32)).join('')

export const tokenOf = (id: string, secret: string, category = ''): Token => ({ ...newThing(id), kind: 'token', secret, category, read: 1 })

interface Schema extends DBSchema {
  thing: { key: string; value: Thing }
}

let last: Promise<unknown> = Promise.resolve()

/** Runs database operations in sequence. Each opens its own connection, because phones close idle ones when memory is low. */
function inStore(work: (database: IDBPDatabase<Schema>) => Promise<unknown>): Promise<unknown> {
  last = last
    .then(async () => {
      const database = await openDB<Schema>('yigongli.reports', 1, {
        upgrade: (made) => void made.createObjectStore('thing', { keyPath: 'id' }),
      })
      return work(database).finally(() => database.close())
    })
    .catch(() => show({ fleeting: true, things: pocket.things ?? [] }))
  return last
}

/** `fleeting` is true if storage is unavailable, so items are lost when the page closes. */
let pocket: { things: readonly Thing[] | undefined; fleeting: boolean } = { things: undefined, fleeting: false }
const listeners = new Set<() => void>()

function show(change: Partial<typeof pocket>): void {
  pocket = { ...pocket, ...change }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** Returns the items that the current user may see. `things` is undefined until they have loaded. */
export function usePocket(): typeof pocket {
  const { things, fleeting } = useSyncExternalStore(subscribe, () => pocket)
  return { things: things?.filter(isMine), fleeting }
}

const replace = (id: string, by?: Thing) =>
  show({ things: [...(pocket.things ?? []).filter((thing) => thing.id !== id), ...(by ? [by] : [])] })

/** Saves or deletes an item. If another tab has already sent the draft, its token is neither overwritten nor deleted. */
function write(id: string, by?: Thing): Promise<unknown> {
  const { kind } = by ?? pocket.things?.find((thing) => thing.id === id) ?? {}
  replace(id, by)
  return inStore(async (database) => {
    const there = await database.get('thing', id)
    if (there?.kind === 'token' && kind !== 'token') return replace(id, there)
    await (by === undefined ? database.delete('thing', id) : database.put('thing', by))
  })
}

export async function put(thing: Thing): Promise<void> {
  saveLocal('reports', 'yes')
  await write(thing.id, thing)
  if (!thing.waits) return
  if ('storage' in navigator) navigator.storage.persist().catch(() => {})
  void sendAll()
}

export const drop = (id: string): Promise<unknown> => write(id)

/** Aborts a request after three minutes, so that it can be retried later. */
function patience(): AbortSignal {
  const giving = new AbortController()
  setTimeout(() => giving.abort(), 180_000)
  return giving.signal
}

const arrived = new Set<string>()

/**
 * Calls `send`, and uploads files only if the server reports them missing. A retry after a lost response therefore uploads nothing.
 * @throws Problem
 */
export async function withFiles(shots: readonly Shot[], send: (fileIds: string[]) => Promise<unknown>): Promise<void> {
  const fileIds = shots.map(({ id }) => id)
  try {
    await send(fileIds)
  } catch (error) {
    if ((error as Problem).code !== 'FILE_MISSING') throw error
    for (const { id, blob } of shots.filter((shot) => !arrived.has(shot.id))) {
      await call(putReportFile, { params: { fileId: id }, body: blob }, patience())
      arrived.add(id)
    }
    for (const id of fileIds) arrived.delete(id)
    await send(fileIds)
  }
}

export const reporterOf = ({ signed, name, phone }: Draft) => ({ name: signed === 'name' ? name : '', phone })

/** Returns the area if exactly one matches. With several matches, the user must choose. */
async function findPlace(q = ''): Promise<Pick<Place, 'code'> | undefined> {
  if (q.trim() === '') return undefined
  const { items } = await call(searchAreas, { query: { q: q.trim(), within: findRegion()?.served?.code, limit: 2 } }, patience())
  return items.length === 1 ? items[0] : undefined
}

async function sendDraft(draft: Draft): Promise<void> {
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
  await withFiles(voice === undefined ? photos : [...photos, voice], (fileIds) =>
    call(putReport, { params: { tokenId: id }, body: { ...body, fileIds } }, patience()),
  )
  await put({ ...tokenOf(id, secret, category), owner: draft.owner, helped })
}

async function sendFix({ id, entryId, owner, postId, organisationId, seen, step, note, photos, to, until }: Fix): Promise<void> {
  if (owner !== loadLocal('account')) return
  const after = []
  for (const { id: fileId, blob } of step === 'fix' ? photos : []) {
    const { name, mediaType } = await call(
      putFile,
      { params: { fileId }, query: { name: translate('reports.side.after') }, body: blob },
      patience(),
    )
    after.push({ fileId, name, mediaType })
  }
  const more = { fix: { after }, tell: {}, postpone: { until }, notOurs: { to }, doubt: {} }
  await call(
    takeStep,
    { params: { organisationId, caseId: id, entryId }, body: { step, answers: { note, ...more[step] }, seen } },
    patience(),
    { post: postId },
  )
  await drop(id)
  void sync()
}

const isFinal = ({ status, code }: Problem) =>
  status >= 400 && status < 500 && ![401, 408, 429].includes(status) && !['OFFLINE', 'QUOTA_FULL', 'FILE_MISSING'].includes(code)

const onItsWay = new Set<string>()

/** Sends all queued items. A rejected item becomes a draft with the error and does not block the others. Temporary failures are retried. */
async function sendAll(): Promise<void> {
  for (const { id } of pocket.things ?? []) {
    const thing = pocket.things?.find((each) => each.id === id)
    if (thing?.waits !== true || thing.kind === 'token' || thing.kind === 'job' || onItsWay.has(id)) continue
    onItsWay.add(id)
    try {
      await (thing.kind === 'draft' ? sendDraft(thing) : sendFix(thing))
    } catch (error) {
      if (error instanceof Problem && isFinal(error))
        await put({ ...thing, waits: false, refused: error.fields[0]?.message ?? error.message })
    }
    onItsWay.delete(id)
  }
}

void inStore(async (database) => {
  const things = await database.getAll('thing')
  show({ things })
  // Delete an office's cached reports once the user has signed out.
  for (const thing of things) if (thing.kind === 'job' && !isMine(thing)) void drop(thing.id)
}).then(sendAll)
ofAccount.add(() => show({}))
window.addEventListener('online', () => void sendAll())
setInterval(() => void sendAll(), 20_000)

/** Returns the last selected village or community. */
export const usualPlace = (): Place | undefined => (JSON.parse(loadLocal('neighbourhood') ?? 'null') as Place | null) ?? undefined
export const keepPlace = (place: Place): void => saveLocal('neighbourhood', JSON.stringify(place))
