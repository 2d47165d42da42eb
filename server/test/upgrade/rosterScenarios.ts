/** The scenarios of a fixture that change branches, members and cadres. scenarios.ts runs them. */
import { randomUUID } from 'node:crypto'
import { listImportRows, listImports } from '#contract/administration/imports'
import { getCase, openCase } from '#contract/core/cases'
import { getMember, listMembers, putStanding } from '#contract/directory/members'
import { getOrganisation, listChanges, putChange } from '#contract/directory/organisations'
import { getCadre, putFact } from '#contract/intranet/cadres'
import { getArchive } from '#contract/intranet/dossier'
import { getAccount } from '#contract/membership/dues'
import { demoId } from '#modules/directory/organisations'
import { addDays, dayOf } from '#rules'
import { cadreCaseRequest, createBureau, openCadreCase, takeCadreStep } from '../drivers/appointments.ts'
import { withApproval } from '../drivers/approvals.ts'
import { addCadreFact, createCadreFile } from '../drivers/cadres.ts'
import { registerMembers } from '../drivers/membership.ts'
import { branchCaseRequest, takeCaseStep } from '../drivers/standing.ts'
import { countyId, type Recorder } from './recorder.ts'

/** The first branch of 头寨村. It is not the branch of secretary.ts, whose members must stay as they are. */
const branchId = demoId('branch', '530602104206', '1')

/** Merges the village's second branch, with its members and history, into the first. */
export async function mergedBranch(recorder: Recorder): Promise<void> {
  const [author, approver] = [await recorder.signIn('19900000033'), await recorder.signIn('19900000101')]
  const [organisationId, today] = [demoId('branch', '530602104206', '2'), dayOf(new Date())]
  const { items } = await author.call(listMembers, { params: { organisationId }, query: { stage: 'FULL', membership: 'NORMAL' } })
  const request = {
    params: { organisationId, changeId: randomUUID() },
    body: { documentNo: '云组41号', decidedOn: today, effectiveOn: today, change: { kind: 'MERGE' as const, into: branchId } },
  }
  await withApproval(approver, () => author.call(putChange, request))
  // The second round handles the events that the first one emits.
  for (let round = 0; round < 2; round += 1) await recorder.release.catchUp()
  await recorder.read(author, getOrganisation, { organisationId })
  await recorder.read(author, listChanges, { organisationId })
  await recorder.read(author, listMembers, { organisationId }, `?asOf=${addDays(today, -1)}`)
  await recorder.read(author, getMember, { organisationId: branchId, memberId: items[0]?.id ?? '' })
}

/** Records a member's death through its case, and then corrects it as a mistake. */
export async function correctedDeath(recorder: Recorder): Promise<void> {
  const [secretary, committee] = [await recorder.signIn('19900000022'), await recorder.signIn('19900000023')]
  const [branch, town] = [await recorder.release.getNode(branchId), await recorder.release.getNode(demoId('committee', '530602104000'))]
  const name = '陶长生'
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { name, branchSince: '2010-01-01' })
  const answers = { member: { memberId, name }, what: 'DIED', on: addDays(dayOf(new Date()), -7), grounds: '家属告知' }
  const { id: caseId } = await secretary.call(openCase, branchCaseRequest(branch, 'standing', answers))
  await takeCaseStep(committee, town, caseId, 'approve')
  await recorder.release.catchUp()
  const params = { organisationId: branchId, memberId }
  await withApproval(committee, () =>
    secretary.call(putStanding, { params, body: { stage: 'FULL', membership: 'NORMAL', reason: '同名误登' } }),
  )
  await recorder.release.catchUp()
  await recorder.read(secretary, getMember, params)
  await recorder.read(secretary, listMembers, params, `?q=${encodeURIComponent(name)}`)
  await recorder.read(secretary, getCase, { ...params, caseId })
}

/** Imports a new member's monthly dues, and the month until which they are paid. */
export async function importedDues(recorder: Recorder): Promise<void> {
  const [secretary, committee] = [await recorder.signIn('19900000022'), await recorder.signIn('19900000023')]
  const branch = await recorder.release.getNode(branchId)
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { name: '欧阳有福', branchSince: '2010-01-01' })
  const file = [
    ['姓名', '每月党费', '党费交至'],
    ['欧阳有福', '12.5', '2026-06'],
  ]
  const { id: importId } = await recorder.release.importFile(committee, { kind: 'dues', into: branch, file })
  await recorder.release.catchUp()
  await recorder.read(committee, listImports, {}, '?kind=dues')
  await recorder.read(committee, listImportRows, { importId })
  await recorder.read(secretary, getAccount, { organisationId: branchId, memberId })
}

/** Records a civil servant's death through its case. The head then removes the death from the registration. */
export async function correctedCadreDeath(recorder: Recorder): Promise<void> {
  const [officer, head] = [await recorder.signIn('19900000101'), await recorder.signIn('19900000102')]
  const [office, name] = [await recorder.release.getNode(countyId), '赵长生']
  const { unitId } = await createBureau(officer, office, '县地方志办公室')
  const file = await createCadreFile(officer, office, name)
  await addCadreFact(head, file, { kind: 'REGISTRATION', from: '2024-08-01', unitId, answers: { way: 'OTHER' } })
  const person = { organisationId: countyId, entryId: file.cadreId, name }
  const answers = { person, what: 'DIED', on: addDays(dayOf(new Date()), -7), grounds: '单位报告' }
  const death = await openCadreCase(officer, cadreCaseRequest(office, 'servant-change', answers))
  await takeCadreStep(head, death, 'approve', { paper: '11号' })
  const { facts } = await officer.call(getCadre, { params: file, query: { purpose: 'KEEPING' } })
  for (const { id: factId, kind, from, until, version } of facts.filter((fact) => fact.kind === 'REGISTRATION'))
    await head.call(putFact, {
      params: { ...file, factId },
      body: { kind, from, until, version, unitId, answers: { way: 'OTHER', endedBy: 'OTHER' } },
    })
  await recorder.release.catchUp()
  await recorder.read(officer, getCadre, file, '?purpose=KEEPING')
  await recorder.read(officer, getArchive, file, '?purpose=KEEPING')
  await recorder.read(head, getCase, { ...death })
}
