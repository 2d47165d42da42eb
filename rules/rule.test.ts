/** Tests the rule catalogue, local overrides and citations. */
import { afterEach, describe, expect, test } from 'vitest'
import catalogue from './rules.json' with { type: 'json' }
import { citationOf, cite, formatArticle, toChineseNumeral } from './cite.ts'
import { type DutyContext, calculateDuties, nextRecalculationDay } from './party-life/duties.ts'
import { type FloatFacts, floatClocks } from './party-life/floatClocks.ts'
import { minTracingMethods } from './party-life/floating.ts'
import './intranet.ts'
import { parametersOf, formatRuleParameters, withParameter } from './parameters.ts'
import { validateRuleOverride } from './provision.ts'
import released from './released.json' with { type: 'json' }
import {
  allRules,
  ruleInteger,
  nationalDefault,
  findRule,
  isVerified,
  setRuleOverrides,
  type RuleOverride,
  rule,
  versionOf,
  findRuleVersion,
} from './rule.ts'
import { dutiesOfYear } from './party-life/year.ts'

const when = { on: '2026-03-10', at: '532530' }

describe('the catalogue', () => {
  test('has each rule once', () => {
    expect(catalogue.rules).toHaveLength(catalogue.count)
    expect(new Set(allRules().map(({ id }) => id)).size).toBe(allRules().length)
  })

  test('rejects an unknown id', () => {
    expect(findRule('MEET-NOTHING')).toBeUndefined()
    expect(() => rule('MEET-NOTHING', when)).toThrow('no rule MEET-NOTHING')
  })

  test('gives each rule a stable version that depends on its content', () => {
    const versions = allRules().map(({ id }) => versionOf(id, when))
    expect(versions).toEqual(allRules().map(({ id }) => versionOf(id, when)))
    expect(versionOf('MEET-GENERAL', when)).not.toBe(versionOf('MEET-COMMITTEE', when))
  })

  test("counts checked rules and the platform's own choices as verified", () => {
    const ids = ['MEET-GROUP', 'DEV-TIMES', 'TRF-VALIDITY', 'EDU-HOURS-SECRETARY']
    expect(ids.map((id) => isVerified(rule(id, when)))).toEqual([true, true, false, false])
  })

  // Records store the rule version that applied. When a rule changes, put its old content under `earlier` with its last day.
  test('keeps every released rule version', () => {
    const known: Readonly<Record<string, readonly string[]>> = released
    const lost = Object.entries(known).flatMap(([id, versions]) =>
      versions.filter((version) => findRuleVersion(id, version) === undefined).map((version) => `${id} ${version}`),
    )
    expect(lost, 'put the previous version under `earlier` in rules.json').toEqual([])
    const unlisted = allRules().flatMap(({ id }) =>
      known[id]?.includes(versionOf(id, nationalDefault)) === true
        ? []
        : [`"${id}": ${JSON.stringify([...(known[id] ?? []), versionOf(id, nationalDefault)])},`],
    )
    expect(unlisted, 'add these to released.json').toEqual([])
  })
})

describe('a local override', () => {
  afterEach(() => setRuleOverrides([]))

  const twoThemeDays: RuleOverride = {
    ruleId: 'MEET-THEME',
    at: '532530',
    from: '2026-05-01',
    params: { per: 'MONTH', min: 2, fixedDay: true },
    source: '金平县委组织部关于主题党日的通知(2026)',
    article: '2',
  }
  const themeDays = (on: string, at: string) => ruleInteger('MEET-THEME', 'min', { on, at })

  test('applies only in its area and from its start date', () => {
    setRuleOverrides([twoThemeDays])
    expect([themeDays('2026-04-30', '532530'), themeDays('2026-05-01', '532530'), themeDays('2026-05-01', '532531')]).toEqual([1, 2, 1])
    expect(citationOf('MEET-THEME', { on: '2026-05-01', at: '532530' })).toBe('《金平县委组织部关于主题党日的通知》第二条')
  })

  test('has a version id that ignores corrections to the built-in citation', () => {
    setRuleOverrides([twoThemeDays, { ...twoThemeDays, ruleId: 'ORG-TERM-VILLAGE' }])
    const day = { ...when, on: twoThemeDays.from }
    expect(versionOf('ORG-TERM-VILLAGE', day)).toBe(versionOf('MEET-THEME', day))
  })

  test('of the most specific area wins until it is withdrawn', () => {
    const province = { ...twoThemeDays, at: '530000', from: '2026-03-01', params: { per: 'MONTH', min: 3, fixedDay: true } }
    setRuleOverrides([province, twoThemeDays, { ...twoThemeDays, from: '2026-08-01', params: null }])
    const days = ['2026-02-28', '2026-03-01', '2026-05-01', '2026-07-31', '2026-08-01']
    expect(days.map((day) => themeDays(day, '532530'))).toEqual([1, 3, 2, 2, 3])
    expect(themeDays('2026-05-01', '440000'), 'another province').toBe(1)
  })

  const branch: DutyContext = {
    county: '532530',
    kind: 'BRANCH',
    units: [],
    establishedOn: '2010-07-01',
    dissolvedOn: null,
    term: null,
    counts: { full: 5, all: 5 },
    committees: [],
    groups: [],
    exceptions: [],
    recordsFrom: '2010-07-01',
  }

  test("applies to months that begin under it, and can be found by a duty's rule version", () => {
    setRuleOverrides([twoThemeDays])
    const duties = calculateDuties(branch, [], '2026-06-20').filter(({ ruleId, period }) => ruleId === 'MEET-THEME' && period >= '2026-04')
    expect(duties.map(({ period, required }) => [period, required])).toEqual([
      ['2026-04', 1],
      ['2026-05', 2],
      ['2026-06', 2],
    ])
    expect(duties.map(({ ruleVersion }) => findRuleVersion('MEET-THEME', ruleVersion)?.params['min'])).toEqual([1, 2, 2])
    expect(duties[1]?.sentence.zh).toContain('《金平县委组织部关于主题党日的通知》')
  })

  test('can change a monthly duty to quarterly without changing past months', () => {
    setRuleOverrides([{ ...twoThemeDays, from: '2026-04-01', params: { per: 'QUARTER', min: 1, fixedDay: true } }])
    const young = { ...branch, establishedOn: '2026-01-01' }
    const periods = calculateDuties(young, [], '2026-06-20').flatMap(({ ruleId, period }) => (ruleId === 'MEET-THEME' ? [period] : []))
    expect(periods).toEqual(['2026-01', '2026-02', '2026-03', '2026-Q2', '2026-Q3', '2026-Q4'])
  })

  test.each([
    [{ ruleId: 'MEET-NOTHING' }, 'ruleId'],
    [{ ruleId: 'MEET-GENERAL-Q' }, 'ruleId'],
    [{ from: '2026-03-10' }, 'from'],
    [{ params: { per: 'MONTH', min: 0, fixedDay: true } }, 'params.min'],
    [{ params: { per: 'MONTH', min: 1.5, fixedDay: true } }, 'params.min'],
    [{ params: { per: 'WEEK', min: 1, fixedDay: true } }, 'params.per'],
    [{ params: { per: 'MONTH', min: 1 } }, 'params.fixedDay'],
    [{ params: { per: 'MONTH', min: 1, fixedDay: true, points: 3 } }, 'params.points'],
    [{ ruleId: 'LIFE-REVIEW', params: { ...rule('LIFE-REVIEW', when).params, excellent: 'members>=excellent*0+1' } }, 'params.excellent'],
    // The approver cannot see these parameters, so they must not change.
    [{ ruleId: 'MEET-COMMITTEE-PASS', params: { pass: 'agree*999>members' } }, 'params.pass'],
    [{ ruleId: 'MEET-COMMITTEE-PASS', params: { pass: 'agree*0>members' } }, 'params.pass'],
    [{ params: { per: 'MONTH', min: 1, fixedDay: false } }, 'params.fixedDay'],
    [{ ruleId: 'ELEC-WINNER', params: { ...rule('ELEC-WINNER', when).params, test: 'PRESENT' } }, 'params.test'],
    // If this rule changed, one trip could be long by the old version and short by the new one, and get neither pass nor letter.
    [{ ruleId: 'FLOW-CERTIFICATE', params: { underMonths: 9 } }, 'ruleId'],
    // Implausibly large values, such as a pass valid until the year 10360.
    [{ ruleId: 'FLOW-PASS-VALID', params: { months: 100_000 } }, 'params.months'],
    [{ params: { per: 'MONTH', min: 11, fixedDay: true } }, 'params.min'],
    // With `min` above `max`, no general branch could have a valid size.
    [{ ruleId: 'ORG-GENERAL-BRANCH', params: { min: 120, max: 99, deviation: 'with approval' } }, 'params.max'],
    // Study hours are always annual, so this would be read as 8 hours a year.
    [{ ruleId: 'EDU-HOURS-MEMBER', params: { per: 'QUARTER', hours: 8, counts: ['集中培训', '集体学习'] } }, 'params.per'],
    // This would leave weeks without a duty between the last month and the first quarter.
    [{ from: '2026-05-10', params: { per: 'QUARTER', min: 1, fixedDay: true } }, 'from'],
  ])('%j is rejected at the field %s', (part, field) => {
    expect(validateRuleOverride({ ...twoThemeDays, ...part }, '2026-03-10')?.field).toBe(field)
  })

  // Duties of future months may already refer to the replaced version.
  test('replaces an older one with the same start date, whose version can still be found', () => {
    const three = { ...twoThemeDays, params: { per: 'MONTH', min: 3, fixedDay: true } }
    setRuleOverrides([twoThemeDays])
    const before = versionOf('MEET-THEME', { on: '2026-05-01', at: '532530' })
    setRuleOverrides([three, twoThemeDays])
    expect(themeDays('2026-05-01', '532530')).toBe(3)
    expect(findRuleVersion('MEET-THEME', before)?.params['min']).toBe(2)
  })

  // Otherwise contact could never be declared lost.
  test('cannot require more tracing methods than exist', () => {
    const asked = (waysAtLeast: number) => {
      setRuleOverrides([{ ...twoThemeDays, ruleId: 'FLOW-LOOK', params: { waysAtLeast } }])
      return minTracingMethods({ on: '2026-05-01', at: '532530' })
    }
    expect([2, 9].map(asked)).toEqual([2, 4])
  })

  // The server must still start, and the county must get the new parameter's default.
  test('does no harm when a later release removes its rule or adds a parameter', () => {
    const { min: _min, ...before } = twoThemeDays.params as { min: number }
    setRuleOverrides([
      { ...twoThemeDays, ruleId: 'MEET-GONE' },
      { ...twoThemeDays, params: before },
    ])
    expect(themeDays('2026-05-01', '532530')).toBe(1)
  })

  // With today's rule version, the state change could be missed until the next month.
  test('does not move the recalculation date of a period that began before it', () => {
    const params = { MONTH: 25, QUARTER: 30, YEAR: 60 }
    setRuleOverrides([{ ...twoThemeDays, ruleId: 'DUTY-DUE-SOON', from: '2026-05-12', params }])
    const duties = calculateDuties(branch, [], '2026-05-15').filter(({ ruleId, period }) => ruleId === 'MEET-THEME' && period === '2026-05')
    expect([duties[0]?.state, nextRecalculationDay(branch, duties, '2026-05-15')]).toEqual(['UPCOMING', '2026-05-21'])
  })

  // A change in the middle of a month must not wait for the next month.
  test('triggers recalculation in its area on its start date', () => {
    setRuleOverrides([{ ...twoThemeDays, ruleId: 'ORG-BRANCH-MIN', from: '2026-05-12', params: { countOf: 'FULL', min: 6 } }])
    expect(nextRecalculationDay(branch, calculateDuties(branch, [], '2026-05-09'), '2026-05-09')).toBe('2026-05-12')
    expect(nextRecalculationDay({ ...branch, county: '532531' }, [], '2026-05-09')).toBe('2026-06-01')
  })

  // Looking up the rule for the term's last day would apply the override too early.
  test('changes election reminders only from its start date', () => {
    setRuleOverrides([{ ...twoThemeDays, ruleId: 'ORG-TERM-REMIND', params: { monthsBefore: 12 } }])
    const term = { startOn: '2024-02-01', nominalEndOn: '2027-02-01', extendedTo: null, seats: [{ role: '书记' }] }
    const reminded = (today: string) => calculateDuties({ ...branch, term }, [], today).some(({ ruleId }) => ruleId === 'ORG-TERM-REMIND')
    expect(['2026-04-30', '2026-05-01'].map(reminded)).toEqual([false, true])
  })

  // Otherwise a member could become overdue overnight.
  test('does not change deadlines that are already running', () => {
    const facts: FloatFacts = {
      county: '532530',
      state: 'PASS_ISSUED',
      outOn: '2026-04-20',
      expectedBackOn: null,
      areaCode: '530112',
      fixed: false,
      issuedOn: '2026-04-20',
      validUntil: '2027-04-19',
      movedOn: null,
      reportedOn: null,
      lastContactOn: null,
      lastReportOn: null,
      lastTookPartOn: null,
      lostSince: null,
    }
    setRuleOverrides([{ ...twoThemeDays, ruleId: 'FLOW-ARRIVE', params: { days: 7 } }])
    const arrive = (outOn: string) =>
      floatClocks({ ...facts, outOn, issuedOn: outOn }, '2026-05-10').find(({ ruleId }) => ruleId === 'FLOW-ARRIVE')
    expect(arrive('2026-04-20')).toMatchObject({ dueOn: '2026-05-20', late: false })
    expect(arrive('2026-05-01')).toMatchObject({ dueOn: '2026-05-08', late: true })
  })

  test("with a future start date applies to next year's plan", () => {
    setRuleOverrides([{ ...twoThemeDays, from: '2027-01-01' }])
    const listed = {
      ruleId: 'MEET-THEME',
      kind: 'THEME_DAY' as const,
      period: '2026-12',
      periodStart: '2026-12-01',
      periodEnd: '2026-12-31',
    }
    const asked = dutiesOfYear([{ ...listed, state: 'UPCOMING', required: 1, done: 0 }], '2027', '532530')
    expect(asked.map(({ required }) => required)).toEqual(Array.from({ length: 12 }, () => 2))
  })

  test('has a Chinese label for every editable parameter', () => {
    const numbers = allRules().flatMap(({ configurable, params }) => (configurable ? parametersOf(params) : []))
    expect(numbers.filter(({ name }) => /[a-zA-Z]/.test(name.zh.replaceAll('dp', ''))).map(({ path }) => path)).toEqual([])
    expect(formatRuleParameters(rule('MEET-GENERAL', when).params).zh).toBe('每季度，至少1')
    expect(withParameter(rule('ORG-COMMITTEE-MIN', when).params, 'seats.max', 7)).toMatchObject({ min: 7, seats: { min: 3, max: 7 } })
  })

  test('is valid with the default values of any configurable rule', () => {
    const rules = allRules().filter(({ configurable }) => configurable)
    const violations = rules.flatMap(
      ({ id, params }) => validateRuleOverride({ ruleId: id, at: '532530', from: '2026-05-01', params }, '2026-03-10')?.field ?? [],
    )
    expect(violations).toEqual([])
    expect(rules.length).toBeGreaterThan(100)
  })
})

describe('a citation', () => {
  test('in English contains no Chinese characters', () => {
    expect(
      allRules()
        .map(({ id }) => cite(id).en)
        .filter((en) => /\p{Script=Han}/u.test(en)),
    ).toEqual([])
  })

  test('names the article where it is verified', () => {
    expect(cite('MEET-GENERAL')).toEqual({
      zh: '《中国共产党支部工作条例（试行）》第十一条',
      en: 'Regulations on the Work of Party Branches Art. 11',
    })
    expect(citationOf('ORG-COMMITTEE-MIN')).toBe('《中国共产党支部工作条例（试行）》第二十条')
    expect(citationOf('MEM-DISCIPLINE')).toBe('《中国共产党纪律处分条例》第八条、第十条')
    expect(citationOf('SVC-PROMISE')).toBe('《安阳市政务服务条例》第二十五条至第二十九条（外地规定，仅供参考）')
    expect(citationOf('MEM-JOIN-DATE')).toBe('《中国共产党党员教育管理工作条例》第二十四条、《中国共产党发展党员工作细则》')
  })

  test('names the articles of every rule, except those that are not plain article numbers', () => {
    const omitted = allRules().flatMap(({ article }) => (article && formatArticle(article).zh === '' ? article : []))
    expect(omitted.toSorted()).toEqual(['32(4)', '8.4', '安阳52', '济南24;安阳50'])
    expect(cite('SVC-CASE')).toEqual({
      zh: '《行政许可法》第三十二条、第四十二条、第四十四条',
      en: expect.stringMatching(/ Art\. 32, 42, 44$/),
    })
  })

  test('follows the edition in force, while the version id stays', () => {
    const days = ['2026-05-10', '2026-05-11'].map((on) => ({ ...when, on }))
    expect(days.map((day) => citationOf('DEV-15A', day))).toEqual([
      '《中国共产党发展党员工作细则》第二十条',
      '《中国共产党发展党员工作细则》第十九条',
    ])
    expect([...new Set(days.map((day) => versionOf('DEV-15A', day)))]).toEqual(released['DEV-15A'])
  })

  test('leaves the article out where it is not verified', () => {
    expect(citationOf('LIFE-REVIEW')).toBe('《中国共产党支部工作条例（试行）》')
  })

  test('has no title brackets if the source is not a document', () => {
    expect(citationOf('MEET-LATE-ENTRY')).toBe('本平台规则')
    expect(citationOf('ORG-TERM-COMMITTEE')).toBe('党的基层组织任期规定')
    expect(citationOf('ELEC-EXCLUSION')).toBe('中组部解释')
  })

  test('uses Chinese numerals', () => {
    expect([0, 7, 10, 11, 20, 82, 100, 101, 110, 121].map(toChineseNumeral)).toEqual([
      '零',
      '七',
      '十',
      '十一',
      '二十',
      '八十二',
      '一百',
      '一百零一',
      '一百一十',
      '一百二十一',
    ])
  })
})
