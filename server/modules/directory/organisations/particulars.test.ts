/**
 * A branch secretary can edit every registration detail (登记信息). Fields added to the list are tested automatically.
 *
 * The tests catch these mutations: showing members all fields, not checking the version, and treating omitted fields as empty.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getOrganisation } from '#contract/directory/organisations'
import { particularFields, particulars, putParticulars } from '#contract/directory/particulars'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'

let testApp: TestApp
let secretary: Person
let params: { organisationId: string }

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  params = { organisationId: testApp.node('甲村党支部').id }
})

afterAll(() => testApp.close())

const read = (person: Person) => person.call(getOrganisation, { params })

test.each(particulars)('%s can be updated, and members see it only if it is public', async (name) => {
  const { type, open } = particularFields[name]
  const value = type === 'phone' ? '0873-5221234' : '某处12号'
  const { particulars: before, version } = await read(secretary)
  await secretary.call(putParticulars, { params, body: { [name]: value, version } })
  expect((await read(secretary)).particulars).toEqual({ ...before, [name]: value })
  const member = await testApp.signIn('MEMBER', '甲村党支部')
  expect((await read(member)).particulars[name]).toBe(open ? value : undefined)
})

test('a stale version is rejected, a repeat changes nothing, and each change is audited', async () => {
  const { version } = await read(secretary)
  const changed = await secretary.call(putParticulars, { params, body: { contactName: '李阿普', version } })
  expect(changed.version).toBe(version + 1)
  const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  expect(await town.refusal(putParticulars, { params, body: { contactName: '王秀英', version } })).toMatchObject({ code: 'STALE_VERSION' })
  expect(await town.call(putParticulars, { params, body: { contactName: '李阿普', version } })).toEqual(changed)
  const emptied = await town.call(putParticulars, { params, body: { contactName: ' ', version: changed.version } })
  expect(emptied.particulars).not.toHaveProperty('contactName')
  const written = await testApp.inside((ctx) =>
    ctx.query(sql<{ account: string }>`
      select account_id as account from platform.audit where operation = 'organisations.organisation.corrected' and subject_id = ${params.organisationId} order by at`),
  )
  expect(written.slice(-2).map(({ account }) => account)).toEqual([secretary.accountId, town.accountId])
})

test('an invalid phone number is rejected with a field error', async () => {
  const { version } = await read(secretary)
  expect(await secretary.refusal(putParticulars, { params, body: { contactPhone: '没有', version } })).toMatchObject({
    status: 400,
    fields: [{ path: 'body.contactPhone' }],
  })
})
