import { expect, test } from 'vitest'
import { parseCareer } from './career.ts'
import { hasUnsureLevel, readTitle, splitGrade } from './titles.ts'

const unit = (name: string) =>
  ({ id: name, name, kind: 'GOVERNMENT', level: 'TOWNSHIP_CHIEF', establishment: 9, areaCode: null, version: 1 }) as const
const position = (unitId: string, name: string, level: 'TOWNSHIP_CHIEF' | 'TOWNSHIP_DEPUTY') =>
  ({
    id: unitId + name,
    unitId,
    name,
    level,
    places: 1,
    reportsTo: null,
    leads: true,
    guarded: false,
    abolishedOn: null,
    version: 1,
  }) as const
const establishment = {
  units: ['金平县财政局', '中共金平县委组织部', '勐拉镇'].map(unit),
  positions: [
    position('金平县财政局', '局长', 'TOWNSHIP_CHIEF'),
    position('金平县财政局', '副局长', 'TOWNSHIP_DEPUTY'),
    position('中共金平县委组织部', '副部长', 'TOWNSHIP_DEPUTY'),
    position('勐拉镇', '镇长', 'TOWNSHIP_CHIEF'),
    position('勐拉镇', '党委副书记', 'TOWNSHIP_DEPUTY'),
  ],
}

test.each([
  ['金平县财政局党组成员、副局长', ['金平县财政局副局长 TOWNSHIP_DEPUTY']],
  ['县财政局党组书记、局长', ['金平县财政局局长 TOWNSHIP_CHIEF']],
  ['云南省红河州金平苗族瑶族傣族自治县财政局副局长（正科级）', ['金平县财政局副局长 TOWNSHIP_CHIEF']],
  ['金平县委组织部副部长，县财政局局长（兼）', ['中共金平县委组织部副部长 TOWNSHIP_DEPUTY', '金平县财政局局长 TOWNSHIP_CHIEF']],
  ['金平县勐拉镇党委副书记、人民政府镇长', ['勐拉镇镇长 TOWNSHIP_CHIEF', '勐拉镇党委副书记 TOWNSHIP_DEPUTY']],
  ['勐拉镇代理镇长', ['勐拉镇镇长 TOWNSHIP_CHIEF']],
  ['金平县财政局副局长（挂职）', ['null TOWNSHIP_DEPUTY']],
  ['金平县财政局党组成员、总会计师', ['null TOWNSHIP_DEPUTY']],
  ['绿春县财政局副局长', ['null TOWNSHIP_DEPUTY']],
  ['红河州财政局副局长', ['null COUNTY_DEPUTY']],
  ['金平县财政局办公室主任', ['null STAFF']],
  ['金平县财政局局长助理', ['null STAFF']],
  ['金平县铜厂乡副乡长', ['null TOWNSHIP_DEPUTY']],
  ['金平县人民政府副县长', ['null COUNTY_DEPUTY']],
])('the title %s is matched to its positions and levels', (title, expected) => {
  expect(readTitle(title, establishment).map(({ positionId, level }) => `${positionId} ${level}`)).toEqual(expected)
})

test.each([
  ['县妇联副主席', 'TOWNSHIP_DEPUTY', false],
  ['县纪委常委', 'TOWNSHIP_DEPUTY', false],
  ['县纪委副书记', 'TOWNSHIP_CHIEF', false],
  ['共青团甲县委副书记', 'TOWNSHIP_DEPUTY', false],
  ['团县委书记', 'TOWNSHIP_CHIEF', false],
  ['县委办公室副主任', 'TOWNSHIP_DEPUTY', false],
  ['县政协副主席', 'COUNTY_DEPUTY', false],
  ['县政协委员', 'STAFF', false],
  ['县财政局预算股股长', 'STAFF', false],
  ['县融媒体中心主任', 'STAFF', true],
  ['丙市水务局副局长', 'TOWNSHIP_DEPUTY', true],
])('the past post %s has the level %s (warning: %s)', (title, level, warns) => {
  expect(readTitle(title, establishment).map((office) => [office.level, hasUnsureLevel(office)])).toEqual([[level, warns]])
})

test('a grade is separated from the post', () => {
  expect(splitGrade('县财政局副局长、三级主任科员')).toEqual({ title: '县财政局副局长', grade: 'PRINCIPAL_3' })
  expect(splitGrade('县委组织部原副部长，现任二级主任科员')).toEqual({ title: '县委组织部', grade: 'PRINCIPAL_2' })
})

test('wrapped career lines are joined, also where the second line starts with a period', () => {
  const text =
    '199809-200207 云南大学学习\n2002年8月至2014年5月 科员（其间：2009.09--2012.07在党校学习；\n   2013.01--2013.06挂职）\n2014.05-- 副镇长，分管\n   农业\n（其间：借调）'
  expect(parseCareer(text)).toEqual([
    { from: '1998-09', until: '2002-07', text: '云南大学学习' },
    { from: '2002-08', until: '2014-05', text: '科员（其间：2009.09--2012.07在党校学习；2013.01--2013.06挂职）' },
    { from: '2014-05', until: '', text: '副镇长，分管农业' },
    { from: '', until: '', text: '（其间：借调）' },
  ])
})
