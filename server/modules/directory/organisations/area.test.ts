/** Setting and correcting an organisation's area and founding date. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { putBasics, putChange } from '#contract/directory/organisations'
import {
  updateBasics,
  creationRequest,
  expectLeadsCommunity,
  createOrganisation,
  getNode,
  type Installation,
  openInstallation,
  readOrganisation,
} from '../../../test/fixtures/areas.ts'
import { city, community, township } from '../../../test/drivers/reporting.ts'

test.each([
  ['county', 'LOCAL_COMMITTEE', '532301'],
  ['province', 'LOCAL_COMMITTEE', '530000'],
  ['sector', 'WORK_COMMITTEE', '530000'],
] as const)('under a %s committee, a community committee founded with its area leads that community', async (_, kind, county) => {
  const installation = await openInstallation(kind, county)
  onTestFinished(() => installation.app.close())
  const townshipId = await createOrganisation(installation, installation.top.id, '镇党委', { sector: 'GOV', areaCode: township })
  const communityId = await createOrganisation(installation, townshipId, '社区党委', { areaCode: community })
  const branchId = await createOrganisation(installation, communityId, '一支部', { organisationKind: 'BRANCH' })
  expect(await readOrganisation(installation, branchId)).toMatchObject({ areaCode: community, county: '532301' })
  await expectLeadsCommunity(installation, townshipId, communityId)
})

test('a community committee with records leads its community after a correction to another county', async () => {
  const installation = await openInstallation('LOCAL_COMMITTEE', '530000')
  onTestFinished(() => installation.app.close())
  const townshipId = await createOrganisation(installation, installation.top.id, '镇党委', { sector: 'GOV' })
  const communityId = await createOrganisation(installation, townshipId, '社区党支部', { organisationKind: 'BRANCH' })
  await installation.app.addMembers(await getNode(installation, communityId), 3)
  await updateBasics(installation, townshipId, { areaCode: township })
  await updateBasics(installation, communityId, { areaCode: community })
  expect(await readOrganisation(installation, communityId)).toMatchObject({ areaCode: community, county: '530000' })
  await expectLeadsCommunity(installation, townshipId, communityId)
})

describe('under a prefecture committee whose subordinates copied its area', () => {
  let installation: Installation
  let countyId: string, townshipId: string, communityId: string, emptyId: string, staffedId: string, otherId: string
  const read = (id: string) => readOrganisation(installation, id)

  beforeAll(async () => {
    installation = await openInstallation('LOCAL_COMMITTEE', '532300')
    countyId = await createOrganisation(installation, installation.top.id, '市委', { organisationKind: 'LOCAL_COMMITTEE', sector: 'GOV' })
    townshipId = await createOrganisation(installation, countyId, '镇党委', { sector: 'GOV' })
    communityId = await createOrganisation(installation, townshipId, '社区党委')
    emptyId = await createOrganisation(installation, communityId, '一支部', { organisationKind: 'BRANCH' })
    staffedId = await createOrganisation(installation, communityId, '二支部', { organisationKind: 'BRANCH' })
    otherId = await createOrganisation(installation, countyId, '驻外支部', { organisationKind: 'BRANCH', areaCode: '532322000000' })
    await installation.app.addMembers(await getNode(installation, staffedId), 3)
    await installation.app.catchUp()
  })
  afterAll(() => installation.app.close())

  test('a correction also applies to descendants that inherited the area', async () => {
    expect(await updateBasics(installation, countyId, { areaCode: city, includeBelow: true })).toMatchObject({ corrected: 5 })
    expect(await read(emptyId)).toMatchObject({ areaCode: city, county: '532301' })
    expect(await read(otherId)).toMatchObject({ areaCode: '532322000000', county: '532322' })
    expect(await updateBasics(installation, countyId, { areaCode: city })).toMatchObject({ corrected: 0 })
  })

  test('a branch with members keeps its storage key and its members', async () => {
    const branch = await read(staffedId)
    expect(branch).toMatchObject({ areaCode: city, county: '532300' })
    expect(branch.findings.map(({ ruleId }) => ruleId)).not.toContain('ORG-BRANCH-MIN')
  })

  test('the corrected community committee leads its community', async () => {
    await updateBasics(installation, townshipId, { areaCode: township, includeBelow: true })
    await updateBasics(installation, communityId, { areaCode: community })
    expect(await read(emptyId)).toMatchObject({ areaCode: township })
    await expectLeadsCommunity(installation, townshipId, communityId)
  })

  test("an administrator cannot choose an unknown or outside area, or change their own organisation's area", async () => {
    const admin = await installation.app.signIn('COMMITTEE_ADMIN', await getNode(installation, townshipId))
    const refusal = async (organisationId: string, areaCode: string) => {
      const body = { areaCode, version: (await read(organisationId)).version }
      return JSON.stringify(await admin.refusal(putBasics, { params: { organisationId }, body }))
    }
    expect(await refusal(emptyId, '999999000000')).toContain('不存在，请从列表中选择')
    expect(await refusal(emptyId, city)).toContain('不在镇党委所在的行政区划内')
    expect(await refusal(townshipId, community)).toContain('由上级党组织更正')
    expect((await admin.refusal(putChange, creationRequest(townshipId, '某党委', { areaCode: city }))).detail).toContain('不在镇党委')
  })

  test('a branch may be older than its superior, and its founding date partly known or unknown', async () => {
    const id = await createOrganisation(installation, townshipId, '老支部', { organisationKind: 'BRANCH', establishedOn: '1985-03' })
    expect(await read(id)).toMatchObject({ establishedOn: '1985-03-01', establishedPrecision: 'MONTH' })
    await updateBasics(installation, id, { establishedOn: null })
    expect(await read(id)).toMatchObject({ establishedPrecision: 'UNKNOWN' })
    for (const establishedOn of ['2150', '1985-13', '85']) {
      const request = { params: { organisationId: id }, body: { establishedOn, version: 2 } }
      expect(await installation.department.refusal(putBasics, request)).toMatchObject({ fields: [{ path: 'body.establishedOn' }] })
    }
  })
})
