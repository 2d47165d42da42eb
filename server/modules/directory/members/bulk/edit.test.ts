/** Bulk edits of the roster: preview, edit and undo. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putGroup } from '#contract/directory/groups'
import { applyMemberEdits, type bulkEditFields, previewMemberEdits } from '#contract/directory/memberEdits'
import { getMember } from '#contract/directory/members'
import { createTestApp, type Person, type TestApp } from '#test-app'

type Field = (typeof bulkEditFields)[number]
let testApp: TestApp
let town: Person
beforeAll(async () => {
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
})
afterAll(() => testApp.close())

const at = (name = '甲镇党委') => ({ organisationId: testApp.node(name).id })
const read = (memberId: string) => town.call(getMember, { params: { ...at(), memberId } })
const preview = async (field: Field, value: string, memberIds: string[]) =>
  (await town.call(previewMemberEdits, { params: at(), body: { field, value, memberIds } })).items
async function apply(field: Field, memberIds: string[], from: string, to: string): Promise<(string | undefined)[]> {
  const edits = memberIds.map((memberId) => ({ memberId, from, to }))
  return (await town.call(applyMemberEdits, { params: at(), body: { field, edits } })).items.map(({ skipped }) => skipped?.zh)
}

test('a preview changes nothing, and a repeated edit changes only its field, once', async () => {
  const [id = ''] = await testApp.addMembers('甲村党支部', 1)
  const before = await read(id)
  expect(await preview('work', '护边员', [id, id])).toEqual([{ memberId: id, from: before.work, skipped: null }])
  expect(await read(id)).toEqual(before)
  for (let n = 0; n < 2; n++) expect(await apply('work', [id], before.work, '护边员')).toEqual([undefined])
  expect(await read(id)).toEqual({ ...before, work: '护边员', version: before.version + 1 })
})

test('an undo keeps later changes of the same field and of other fields', async () => {
  const [first = '', second = ''] = await testApp.addMembers('甲村党支部', 2)
  const { work, address } = await read(first)
  await apply('work', [first, second], work, '护边员')
  await apply('address', [first], address, '新寨')
  await apply('work', [second], '护边员', '村医')
  expect(await apply('work', [first, second], '护边员', work)).toEqual([undefined, '此后已被修改，保留现有内容'])
  expect([await read(first), await read(second)]).toMatchObject([{ work, address: '新寨' }, { work: '村医' }])
})

test('a group takes neither another group’s leader nor members of other branches', async () => {
  const [member = '', leaderId = ''] = await testApp.addMembers('甲村党支部', 2)
  const others = [...(await testApp.addMembers('乙村党支部', 1)), ...(await testApp.addMembers('丙村党支部', 1))]
  const groupId = randomUUID()
  await town.call(putGroup, { params: { ...at('甲村党支部'), groupId }, body: { name: '第一党小组', memberIds: [] } })
  await town.call(putGroup, {
    params: { ...at('甲村党支部'), groupId: randomUUID() },
    body: { name: '第二党小组', memberIds: [leaderId], leaderId },
  })
  const reasons = [expect.stringContaining('不属于本支部'), '已不在管理范围内', undefined]
  const items = await preview('groupId', groupId, [...others, member, leaderId])
  expect(items.map(({ skipped }) => skipped?.zh)).toEqual([...reasons, expect.stringContaining('现任党小组长')])
  expect(await apply('groupId', [...others, member], '', groupId)).toEqual(reasons)
  expect(await read(member)).toMatchObject({ groupId })
  await apply('groupId', [member], groupId, '')
  expect(await read(member)).toMatchObject({ groupId: null })
})

test.each([
  ['groupId', '第一'],
  ['education', '本科'],
  ['work', '长'.repeat(81)],
] as const)('an invalid %s is refused at the value', async (field, value) => {
  const response = await town.ask(previewMemberEdits, { params: at(), body: { field, value, memberIds: [randomUUID()] } })
  expect(response).toMatchObject({ status: 400, body: { fields: [{ path: 'body.value' }] } })
})
