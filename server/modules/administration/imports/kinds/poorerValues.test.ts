/** No kind of import replaces a stored value with one that says less. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listDifferences } from '#contract/membership/national'
import { checkCharacter } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { importFile, type ImportInput } from '../../../../test/drivers/importFile.ts'
import { seedOffices } from '../../../../test/fixtures/offices.ts'

let testApp: TestApp
let admin: Person
beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
})
afterAll(() => testApp.close())

async function load(kind: ImportInput['kind'], ...lines: string[]) {
  const into = testApp.node(kind === 'items' || kind === 'agencies' ? '省委' : '甲县委')
  const file = lines.map((line) => line.split('|'))
  return (await importFile(testApp, admin, { kind, into, file, ...(kind === 'registers' && { variant: 'equipment' }) })).rows[0]
}

const member = `刀兰|53253019810715302${checkCharacter('53253019810715302')}|甲村党支部`
const rosterHeader = '姓名|身份证号|所在支部|入党时间|民族|学历|工作岗位|固定电话|住址'

test.each([
  [
    'roster',
    rosterHeader,
    `${member}|2005-07-09|汉族|博士|教师|0873-5221235|甲镇口岸路18号`,
    `${member}|2005.07|其他|研究生|/|5221235|甲镇`,
    5,
  ],
  [
    'organisations',
    '名称|上级|联系电话|通信地址|联系人',
    '甲村党支部|甲镇党委|0873-5221234|甲镇1号|李明',
    '甲村党支部|甲镇党委|5221234|甲镇|待定',
    3,
  ],
  [
    'agencies',
    '名称|地区|地址|电话|办公时间',
    '试验局|金平县|文化路18号|0873-5221234|周一 8:30-12:00',
    '试验局|金平县|待定|5221234|周一',
    3,
  ],
  ['registers', '名称|类别|状况|位置|启用日期', '广播|应急广播|能用|二楼201室|2020-03-05', '广播|其他|能用|二楼|/', 3],
  [
    'items',
    '事项名称|类型|说明|材料|收费|依据',
    '试验|行政许可|用于试验|犬只免疫证明|20元，补办40元|《中华人民共和国甲法》第三条',
    '试验|其他|略|免疫证明|20元|甲法',
    5,
  ],
] as const)('%s: the stored values stay, are shown, and each gets a warning', async (kind, header, detailed, poorer, count) => {
  const [first, second] = [await load(kind, header, detailed), await load(kind, header, poorer)]
  expect(second?.outcome).toBe('unchanged')
  expect(first?.display).toMatchObject(second?.display ?? {})
  expect(second?.problems.filter(({ message }) => message.zh.includes('原值'))).toHaveLength(count)
})

test('the national comparison offers no poorer value', async () => {
  await load('national', `${rosterHeader}|外出流向`, `${member}|2005.07|其他|不详|/|5221235|不详|不详`)
  expect(await admin.call(listDifferences, { params: { organisationId: testApp.node('甲村党支部').id } })).toMatchObject({ same: 1 })
})
