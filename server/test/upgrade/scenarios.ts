/** What demo users do in a released version while its fixture is made. Each scenario adds what the demo lacks and reads the result. */
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { TOTP } from 'otpauth'
import * as announcements from '#contract/administration/announcements'
import { getForm, getReply, getReplyFile, getTotals, listReplies, publishForm, putForm, putReply } from '#contract/administration/forms'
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
import { putFile } from '#contract/portal/files'
import { addTotp, startTotp } from '#contract/portal/secondFactors'
import { proposedSignInPolicy, putSignInPolicy } from '#contract/portal/signInPolicy'
import { agencyId } from '#modules/directory/agencies'
import { calculatePaymentDue, dayOf } from '#rules'
import { archiveDocumentBody } from '../drivers/dossier.ts'
import { designOf, replyTo, visitsField } from '../drivers/forms.ts'
import { enrolTotp } from '../drivers/signInPolicy.ts'
import type { Fixture, SecondFactor } from './fixture.ts'
import { countyId, createPhoto, provinceId, Recorder, type Release, townId } from './recorder.ts'
import type { RecordedResponse } from './responses.ts'
import { correctedCadreDeath, correctedDeath, importedDues, mergedBranch } from './rosterScenarios.ts'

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

/** Publishes a form, to which two members reply with a photo. */
async function forms(recorder: Recorder): Promise<void> {
  const office = await recorder.signIn('19900000031')
  const params = { organisationId: townId, formId: randomUUID() }
  const design = designOf({ fields: [visitsField, { key: 'photos', type: 'PHOTO', label: '现场照片', required: true }] })
  const { revision } = await office.call(putForm, { params, body: { design, revision: 0 } })
  await office.call(publishForm, { params, body: { revision } })
  for (const [phone, visits] of [
    ['19900000004', 17],
    ['19900000005', 25],
  ] as const) {
    const member = await recorder.signIn(phone)
    const photo = { fileId: randomUUID(), name: '走访.jpg', mediaType: 'image/jpeg' }
    await member.call(putFile, { params: { fileId: photo.fileId }, query: { name: photo.name }, body: await createPhoto(`#${visits}8040`) })
    const { id: replyId } = await member.call(putReply, replyTo(params.formId, { visits, photos: [photo] }))
    await recorder.read(member, getReply, { replyId })
    await recorder.read(member, getReplyFile, { replyId, fileId: photo.fileId })
  }
  await recorder.release.catchUp()
  for (const operation of [getForm, listReplies, getTotals]) await recorder.read(office, operation, params)
}

/** Sends a notice with an attachment, for which the township signs. */
async function notices(recorder: Recorder): Promise<void> {
  const [county, town] = [await recorder.signIn('19900000032'), await recorder.signIn('19900000031')]
  const [announcementId, fileId] = [randomUUID(), randomUUID()]
  await county.call(putFile, { params: { fileId }, query: { name: '日程.jpg' }, body: await createPhoto('#e0a010') })
  await county.call(announcements.putAnnouncement, {
    params: { announcementId },
    body: {
      title: '换届通知',
      text: '请按期换届。',
      fileIds: [fileId],
      audience: { roles: [...announcements.signingRoles], organisationIds: [townId] },
    },
  })
  const params = { announcementId, organisationId: townId }
  await town.call(announcements.signAnnouncement, { params })
  await recorder.read(town, announcements.getReceivedAnnouncement, params)
  await recorder.read(town, announcements.getAnnouncementFile, { announcementId, fileId })
  await recorder.read(county, announcements.getSentAnnouncement, params)
  await recorder.read(county, announcements.listAnnouncementReceipts, params)
}

/**
 * Gives the security administrator an authenticator app, and stores a sign-in policy. The policy is on in the intranet. In the extranet it
 * is off, because the upgrade test signs in other staff.
 */
async function enrolSecondFactors(recorder: Recorder): Promise<SecondFactor> {
  const enabled = recorder.release.zone === 'intranet'
  if (enabled) for (const person of recorder.people.values()) await enrolTotp(person)
  const phone = enabled ? '19900000106' : '19900000042'
  const admin = await recorder.signIn(phone)
  const { secret } = await admin.call(startTotp)
  const { recoveryCodes } = await admin.call(addTotp, { body: { code: new TOTP({ secret }).generate() } })
  const { policy } = await admin.call(putSignInPolicy, { body: { ...proposedSignInPolicy, enabled, idleMinutes: 120 } })
  return { phone, secret, recoveryCodes, policy }
}

/** A scenario must not change what an earlier one has read. */
const scenarios = {
  extranet: [mergedBranch, correctedDeath, importedDues, media, exams, incidents, payments, forms, notices],
  intranet: [correctedCadreDeath, personnel],
}

/** Runs the scenarios of the release's zone, and then enrols second factors. */
export async function runScenarios(release: Release): Promise<Pick<Fixture, 'responses' | 'secondFactor'>> {
  const recorder = new Recorder(release)
  const responses: Record<string, RecordedResponse[]> = {}
  for (const scenario of scenarios[release.zone]) {
    await scenario(recorder)
    responses[scenario.name] = recorder.responses.splice(0)
  }
  return { responses, secondFactor: await enrolSecondFactors(recorder) }
}
