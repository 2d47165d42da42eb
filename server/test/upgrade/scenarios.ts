/** What demo users do in a released version while its fixture is made. Each scenario adds what the demo lacks and reads the result. */
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import sharp from 'sharp'
import { checkPayment, getReconciliation, listMerchants, startPayment } from '#contract/administration/payments'
import { getIncident, getIncidentPhoto, listIncidents, putCommandStep, putFieldUpdate, putIncident } from '#contract/command/incidents'
import { listClasses, listResults } from '#contract/education/classes'
import { getExam, listAttempts } from '#contract/education/exams'
import { getCadre } from '#contract/intranet/cadres'
import { getArchive, getScan, listCadres, putPaper, putScan } from '#contract/intranet/dossier'
import { listServants } from '#contract/intranet/servants'
import { getAsset, putAsset } from '#contract/media/library'
import { getPlayback, listFilms } from '#contract/media/playback'
import { getBook, getMyDues, putMyOrder } from '#contract/membership/dues'
import { type Operation, placeOf, type ReturnsOf } from '#contract/operation'
import { putFile } from '#contract/portal/files'
import { agencyId } from '#modules/directory/agencies'
import { demoId } from '#modules/directory/organisations'
import type { App, Config } from '#platform'
import { calculatePaymentDue, dayOf } from '#rules'
import { archiveDocumentBody } from '../drivers/dossier.ts'
import { Person } from '../harness/person.ts'
import { readResponse, type RecordedResponse } from './responses.ts'
import { signInDemoUser } from './secretary.ts'

const provinceId = demoId('committee', '530000000000')
const countyId = demoId('committee', '532530000000')
const townId = demoId('committee', '532530102000')

/** A small JPEG of one colour. */
export const createPhoto = (background: string): Promise<Buffer> =>
  sharp({ create: { width: 64, height: 48, channels: 3, background } })
    .jpeg()
    .toBuffer()

/** The running release. */
export interface Release {
  http: App['http']
  runQueuedJobs(name: string): Promise<void>
}

/** Reads from the release and keeps the responses. */
class Recorder {
  readonly responses: RecordedResponse[] = []
  readonly release: Release

  constructor(release: Release) {
    this.release = release
  }

  async signIn(phone: string): Promise<Person> {
    return new Person(this.release.http, await signInDemoUser(this.release.http, phone))
  }

  async readUrl({ headers }: Person, url: string): Promise<unknown> {
    const body = await readResponse(this.release.http, { url, headers })
    this.responses.push({ url, headers, body })
    return body
  }

  read<O extends Operation>(person: Person, operation: O, params: Record<string, string> = {}, query = ''): Promise<ReturnsOf<O>> {
    const path = placeOf(operation).replaceAll(/:(\w+)/g, (_all, name: string) => params[name] ?? '')
    return this.readUrl(person, path + query) as Promise<ReturnsOf<O>>
  }

  /** Reads an HLS playlist and every playlist and segment that it names. */
  async readPlaylist(person: Person, url: string): Promise<void> {
    await this.readUrl(person, url)
    if (!url.includes('.m3u8')) return
    const { body } = await this.release.http.inject({ url, headers: person.headers })
    for (const name of new Set(body.match(/^[^#\n].*|(?<=URI=")[^"]+/gm)))
      await this.readPlaylist(person, name.startsWith('/') ? name : url.replace(/[^/]+$/, name))
  }
}

/** Uploads and transcodes a video of two seconds. */
async function media(recorder: Recorder): Promise<void> {
  const editor = await recorder.signIn('19900000031')
  const video = execFileSync('ffmpeg', '-v error -f lavfi -i testsrc=d=2:s=160x90 -f lavfi -i sine=d=2 -f mpegts -'.split(' '))
  const params = { organisationId: townId, assetId: randomUUID() }
  const { uploadUrl } = await editor.call(putAsset, { params, body: { title: '防汛知识', fileName: '防汛.mts', bytes: video.length } })
  const headers = { ...editor.headers, 'tus-resumable': '1.0.0', 'content-type': 'application/offset+octet-stream', 'upload-offset': '0' }
  await recorder.release.http.inject({ method: 'PATCH', url: uploadUrl, headers, payload: video })
  await recorder.release.runQueuedJobs('library.transcode')
  await recorder.read(editor, listFilms)
  await recorder.read(editor, getAsset, params)
  const { hlsUrl, posterUrl, download } = await recorder.read(editor, getPlayback, params)
  if (hlsUrl === null || posterUrl === null) throw new Error('the video was not transcoded')
  await recorder.readPlaylist(editor, hlsUrl)
  for (const url of [posterUrl, download.url]) await recorder.readUrl(editor, url)
}

/** Reads the exams of the demo's history. */
async function exams(recorder: Recorder): Promise<void> {
  const organiser = await recorder.signIn('19900000031')
  const { items } = await recorder.read(organiser, listClasses, { organisationId: townId }, '?own=true')
  for (const { id: classId } of items) {
    const params = { organisationId: townId, classId }
    const { attempts } = await recorder.read(organiser, getExam, params)
    await recorder.read(organiser, listResults, params)
    for (const { memberId } of attempts.slice(0, 2)) await recorder.read(organiser, listAttempts, params, `?memberId=${memberId}`)
  }
}

/** Reports an incident and dispatches a unit, which sends a photo. */
async function incidents(recorder: Recorder): Promise<void> {
  const [desk, unit] = [await recorder.signIn('19900000063'), await recorder.signIn('19900000116')]
  const [incidentId, fileId] = [randomUUID(), randomUUID()]
  await desk.call(putIncident, { params: { incidentId }, body: { title: '河水漫堤', level: 'IV', contact: '李某 19900009999' } })
  await desk.call(putCommandStep, {
    params: { incidentId, entryId: randomUUID() },
    body: { kind: 'ASSESS', level: 'IV', category: 'FLOOD' },
  })
  const { assignments } = await desk.call(putCommandStep, {
    params: { incidentId, entryId: randomUUID() },
    body: { kind: 'DISPATCH', unitIds: [agencyId('532530000000', 'WATER')], text: '转移群众', seenAssignments: 0 },
  })
  await unit.call(putFile, { params: { fileId }, query: { name: '河堤.jpg' }, body: await createPhoto('#1060c8') })
  await unit.call(putFieldUpdate, {
    params: { assignmentId: assignments[0]?.id ?? '', entryId: randomUUID() },
    body: { kind: 'FINISH', text: '堤已加固', fileIds: [fileId] },
  })
  await recorder.read(desk, listIncidents, {}, `?q=${encodeURIComponent('河水漫堤')}`)
  await recorder.read(desk, getIncident, { incidentId })
  await recorder.read(desk, getIncidentPhoto, { incidentId, fileId })
}

/** Pays a month's dues. The demo does not connect to WeChat Pay, and books an order after a few seconds. */
async function payments(recorder: Recorder): Promise<void> {
  const [member, treasurer] = [await recorder.signIn('19900000004'), await recorder.signIn('19900000031')]
  const today = dayOf(new Date())
  const until = today.slice(0, 7)
  const { fen } = calculatePaymentDue((await member.call(getMyDues)).account?.months ?? [], until, { on: today, at: '532530' })
  const params = { orderId: randomUUID() }
  await member.call(putMyOrder, { params, body: { provider: 'wechat', until, fen } })
  await member.call(startPayment, { params, body: { method: 'NATIVE' } })
  while ((await member.call(checkPayment, { params })).state === 'PENDING') await sleep(2000)
  await recorder.read(member, getMyDues)
  await recorder.read(treasurer, getBook, { organisationId: townId })
  await recorder.read(treasurer, getReconciliation, { organisationId: townId })
  await recorder.read(await recorder.signIn('19900000033'), listMerchants, { organisationId: provinceId })
}

/** Adds a scanned document to three cadre files. */
async function personnel(recorder: Recorder): Promise<void> {
  const officer = await recorder.signIn('19900000101')
  const [office, purpose] = [{ organisationId: countyId }, '?purpose=KEEPING']
  const { items } = await recorder.read(officer, listCadres, office, purpose)
  for (const { id: cadreId } of items.slice(0, 3)) {
    const params = { ...office, cadreId, paperId: randomUUID() }
    await officer.call(putPaper, { params, body: archiveDocumentBody() })
    await officer.call(putScan, { params, query: { page: 1 }, body: await createPhoto(`#${cadreId.slice(0, 6)}`) })
    await recorder.read(officer, getCadre, params, purpose)
    await recorder.read(officer, getArchive, params, purpose)
    await recorder.read(officer, getScan, params, `${purpose}&page=1`)
  }
  await recorder.read(officer, listServants, office)
}

/** Runs a zone's scenarios. @returns the responses by scenario */
export async function runScenarios(release: Release, zone: Config['zone']): Promise<Record<string, RecordedResponse[]>> {
  const responses: Record<string, RecordedResponse[]> = {}
  for (const scenario of zone === 'intranet' ? [personnel] : [media, exams, incidents, payments]) {
    const recorder = new Recorder(release)
    await scenario(recorder)
    responses[scenario.name] = recorder.responses
  }
  return responses
}
