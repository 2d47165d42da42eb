/** Civil servant statistics (公务员统计) for reporting to superiors, computed from the files as of a given date. */
import { exported } from '#modules/intranet/cadres'
import { levels, unitKinds } from '#contract/intranet/personnel'
import { type Column, excel, fileName, workbook } from '#modules/portal/papers'
import type { Context, Node, LocalizedText } from '#platform'
import { addYears, dated } from '#rules'
import { grades } from '#rules/grades'
import { latest, leading, optionsOf, type Person, personOn, retirementFor, said, staffOn, trialOf } from './people.ts'

const say = (zh: string, en = zh): LocalizedText => ({ zh, en })
const bands = [30, 35, 40, 45, 50, 55]
const yearsAhead = 5

function row(words: LocalizedText, people: readonly Person[]) {
  const women = people.filter(({ sex }) => sex === 'FEMALE').length
  const minorities = people.filter((person) => !['', '01'].includes(said(latest(person, 'PARTICULARS'), 'ethnicity'))).length
  return { words, all: people.length, women, minorities }
}

/**
 * Builds a table of the non-empty groups, in the order of `names`. People in no group form the last row, so that each table adds up to the
 * total.
 */
function table(
  words: LocalizedText,
  people: readonly Person[],
  names: Readonly<Record<string, LocalizedText>>,
  keyOf: (person: Person) => unknown,
  rest = say('未登记', 'Not on record'),
) {
  const groups = Map.groupBy(people, (person) => names[String(keyOf(person))] ?? rest)
  return { words, rows: [...Object.values(names), rest].flatMap((name) => (groups.has(name) ? [row(name, groups.get(name) ?? [])] : [])) }
}

export async function figuresOn(ctx: Context, office: Node, on: string) {
  const { people, servants, units, at } = await staffOn(ctx, office, on)
  const year = Number(on.slice(0, 4))
  const before = people.map((person) => personOn(person, person.facts, `${year - 1}-12-31`)).filter(({ registration }) => registration)
  const without = (these: Person[], those: Person[]) => these.filter(({ id }) => !those.some((other) => other.id === id))
  const came = without(servants, before)
  const bornOn = (person: Person) => said(latest(person, 'PARTICULARS'), 'bornOn')
  const ages = Object.fromEntries([
    ...bands.map(
      (most, n) =>
        [
          `to ${most}`,
          n === 0 ? say(`${most}岁及以下`, `Up to ${most}`) : say(`${most - 4}至${most}岁`, `${most - 4} to ${most}`),
        ] as const,
    ),
    ['older', say('56岁及以上', '56 and more')],
  ])
  const bandOf = (born: string) => bands.filter((most) => on < addYears(born, most + 1)).map((most) => `to ${most}`)[0] ?? 'older'
  const educationOf = (person: Person) => said(latest(person, 'EDUCATION'), 'education')
  const educations = Object.fromEntries(
    servants
      .map(educationOf)
      .filter(Boolean)
      .toSorted()
      .map((name) => [name, say(name)]),
  )
  const ahead = Object.fromEntries(Array.from({ length: yearsAhead + 1 }, (_, n) => [year + n, say(`${year + n}年`, String(year + n))]))
  const retiresIn = (person: Person) => Math.max(year, Number(retirementFor(person)?.month.slice(0, 4)))
  const unitOf = ({ unitId }: Person) => units.find(({ id }) => id === unitId)
  const balance = [
    row(say('上年末', 'End of last year'), before),
    row(say('本年增加', 'Came this year'), came),
    row(say('本年减少', 'Went this year'), without(before, servants)),
    row(say('实有', 'On that day'), servants),
    row(
      say('其中试用期', 'of these on probation'),
      servants.filter((person) => trialOf(person, at) !== null),
    ),
  ]
  const tables = [
    { words: say('总数和增减', 'In all'), rows: balance },
    table(say('进入方式（本年增加）', 'How they came this year'), came, optionsOf('REGISTRATION', 'way'), (person) =>
      said(person.registration, 'way'),
    ),
    table(say('机关类别', 'Kind of unit'), servants, unitKinds.words, (person) => unitOf(person)?.kind),
    table(say('单位', 'Unit'), servants, Object.fromEntries(units.map(({ id, name }) => [id, say(name)])), ({ unitId }) => unitId),
    table(
      say('职务层次', 'Level'),
      servants,
      levels.words,
      (person) => levels.find((level) => leading(person).some((held) => said(held, 'level') === level)) ?? 'STAFF',
    ),
    table(say('职级', 'Grade'), servants, grades, ({ grade }) => grade, say('没有职级', 'No grade')),
    table(say('年龄', 'Age'), servants, ages, (person) => bornOn(person) && bandOf(bornOn(person))),
    table(say('学历', 'Education'), servants, educations, educationOf),
    table(
      say(`${year - 1}年度考核`, `Assessment of ${year - 1}`),
      servants,
      optionsOf('ASSESSMENT', 'outcome'),
      ({ outcomes }) => outcomes[year - 1],
    ),
    table(say('退休预测', 'Retirement ahead'), servants, ahead, retiresIn, say('更晚或不详', 'Later, or not known')),
  ]
  return { tables: tables.filter(({ rows }) => rows.length > 0) }
}

const columns: Column<ReturnType<typeof row> & { of: LocalizedText }>[] = [
  { head: '类别', width: 22, value: ({ of }) => of.zh },
  { head: '项目', width: 26, value: ({ words }) => words.zh },
  { head: '人数', width: 10, format: '0', value: ({ all }) => all },
  { head: '其中女', width: 10, format: '0', value: ({ women }) => women },
  { head: '其中少数民族', width: 16, format: '0', value: ({ minorities }) => minorities },
]

export async function figuresBook(ctx: Context, office: Node, on: string) {
  const { tables } = await figuresOn(ctx, office, on)
  const rows = tables.flatMap((each) => each.rows.map((figures) => ({ ...figures, of: each.words })))
  const about = [
    `${office.name}　公务员统计　截至${dated(on).zh}`,
    '由档案汇总，年龄按当天的周岁，学历按最近一次登记的。增减是与上年末相比；本级机关之间的转任不计增减。',
    await exported(ctx, office, 'GRADE', [], '公务员统计'),
  ]
  return async () => ({
    content: await workbook('公务员统计', columns, rows, about),
    name: fileName([office.name, '公务员统计', on], 'xlsx'),
    mediaType: excel,
  })
}
