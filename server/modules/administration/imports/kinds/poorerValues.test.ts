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
  [
    'items',
    '事项名称|材料|受理条件|收费|依据',
    '笼统|申请表（1份）；法人身份证复印件；检测报告|有场所；有健康证|20元|《甲法》第三条',
    '笼统|申请表、身份证等|符合法定条件|按规定收取|相关法律法规',
    4,
  ],
  [
    'items',
    '事项名称|材料|是否收费|收费标准|依据',
    '省略|申请表；检测报告|是|20元|《甲法》《乙法》',
    '省略|申请表等材料|是||《甲法》等',
    3,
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

test('a new item that charges a fee fails without its amount', async () => {
  const row = await load('items', '事项名称|是否收费|收费标准', '无金额|是|')
  expect(row).toMatchObject({ outcome: 'failed', display: { fee: '' }, problems: [{ field: 'fee' }] })
})

test('the national comparison accepts another mask, and shows a stored month as a month', async () => {
  const number = `53253019810715402${checkCharacter('53253019810715402')}`
  const header = '姓名|身份证号|所在支部|入党时间|手机号码'
  await load('roster', header, `刀梅|${number}|乙村党支部|2005.07|13900000402`)
  await load('national', header, `刀梅|532530********${number.slice(-4)}|乙村党支部||13911110402`)
  const compare = async () => (await admin.call(listDifferences, { params: { organisationId: testApp.node('乙村党支部').id } })).items
  const [masked] = await compare()
  expect(masked?.fields).toMatchObject([{ item: 'phone' }])
  expect(masked?.note?.zh).toContain('隐藏')
  await load('national', `${header}|出生日期`, `刀梅|5325**********${number.slice(-4)}|乙村党支部|2005-08-01||1981-07-15`)
  expect(await compare()).toMatchObject([{ fields: [{ here: { zh: '2005-07' } }] }])
})
